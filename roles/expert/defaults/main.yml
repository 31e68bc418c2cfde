---
# What each machine gets. `muster model place` writes it. `engines` are folders on the computer that runs
# Ansible; `models` have a GGUF file there as `path`, and its SHA-256; `command` serves the machine's own model.
# Other models are deleted, except those with a SHA-256 in `served`.
expert_plan: "{{ lookup('ansible.builtin.file', muster_cluster ~ '/experts.json') | from_json }}"

# The file with the key that clients of the models must show.
expert_key: "{{ expert_plan.key }}"

# Whether models use the machine's graphics card. `false` leaves it to whoever sits in front of the machine.
expert_graphics: true

# Vulkan's numbers of the cards to use, with commas, such as "1". Empty: all cards.
expert_graphics_cards: ""
