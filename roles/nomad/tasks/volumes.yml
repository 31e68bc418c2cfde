---
- name: See which host volumes exist
  ansible.builtin.stat:
    path: "{{ item.value.path }}"
    follow: true
    get_checksum: false
  loop: "{{ __nomad_placed_volumes | dict2items }}"
  loop_control:
    label: "{{ item.key }}"
  register: nomad_volumes_found

- name: Warn of missing host volumes
  ansible.builtin.debug:
    msg: >-
      {{ inventory_hostname }} does not get the volume {{ item }}, because {{ __nomad_placed_volumes[item].path }} is
      missing and its data is elsewhere. See `muster volume list` and `muster volume restore`. To begin with an empty
      volume, make the folder yourself, then run: muster cluster create
  loop: "{{ __nomad_missing_volumes }}"

# Each unchanged copy would take two round trips, while a new application waits for its volume.
- name: See which scripts it has
  ansible.builtin.command:
    argv: "{{ ['sha1sum'] + __nomad_volume_scripts | map(attribute='dest') | list }}"
  register: nomad_volume_sums
  changed_when: false
  failed_when: false
  check_mode: false

- name: Copy the scripts that keep Nomad from offering a volume that has moved or is missing
  ansible.builtin.copy:
    src: "{{ item.src }}"
    dest: "{{ item.dest }}"
    owner: root
    group: root
    mode: "{{ item.mode }}"
  loop: "{{ __nomad_volume_scripts }}"
  when: lookup('ansible.builtin.file', item.src, rstrip=false) | checksum not in nomad_volume_sums.stdout
  loop_control:
    label: "{{ item.src }}"

# The next task would give missing parents to the volume's owner.
- name: Make the parent folders of new host volumes # noqa: risky-file-permissions
  ansible.builtin.file:
    path: "{{ item.item.value.path | normpath | dirname }}"
    state: directory
  loop: "{{ nomad_volumes_found.results | rejectattr('stat.exists') }}"
  loop_control:
    label: "{{ item.item.key }}"
  when: item.item.key in __nomad_offered_volumes

# An existing path may hold the owner's data, or be a socket: only the given attributes change.
- name: Make the host volumes, and set their owners
  ansible.builtin.file:
    path: "{{ __nomad_volume.path }}"
    state: "{{ 'directory' if item.stat.isdir | default(true) else 'file' }}"
    owner: "{{ __nomad_volume.owner | default(omit) }}"
    group: "{{ __nomad_volume.group | default(omit) }}"
    mode: "{{ __nomad_volume.mode | default(omit) }}"
  loop: "{{ nomad_volumes_found.results }}"
  loop_control:
    label: "{{ item.item.key }}"
  when: item.item.key in __nomad_offered_volumes
  vars:
    __nomad_volume: >-
      {{ ({} if item.stat.exists else {'owner': 'nobody', 'group': 'nogroup', 'mode': '0755'})
         | combine(item.item.value) }}

- name: See whether a volume has returned since Nomad started
  ansible.builtin.command:
    cmd: /usr/local/sbin/nomad-present-volumes returned /etc/nomad.d/muster/settings.json /run/nomad-settings.json
  register: nomad_volume_returned
  changed_when: nomad_volume_returned.rc == 0
  failed_when: false
  when: __nomad_offered_volumes | length > 0 and not ansible_check_mode
  notify: Restart nomad
