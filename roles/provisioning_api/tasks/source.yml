---
- name: Make a folder for the packed checkout
  ansible.builtin.tempfile:
    state: directory
    prefix: muster-checkout-
  delegate_to: localhost
  become: false
  changed_when: false
  check_mode: false
  register: provisioning_api_scratch

- name: Copy the checkout
  block:
    # The same files always give the same archive, so Ansible copies it only if something has changed.
    - name: Pack the checkout
      ansible.builtin.command:
        argv: >-
          {{ ['tar', '--create', '--file=' ~ provisioning_api_scratch.path ~ '/checkout.tar',
              '--sort=name', '--mtime=@0', '--owner=0', '--group=0', '--numeric-owner',
              '--mode=u=rwX,go=rX', '--exclude=__pycache__', '--exclude=.*.swp',
              '--directory=' ~ provisioning_api_source] + __provisioning_api_parts }}
      delegate_to: localhost
      become: false
      changed_when: false
      check_mode: false

    # The control node configures machines as its owner's site says. Its settings are its own.
    - name: Pack the site folder beside it
      when: __provisioning_api_has_site | bool and not __provisioning_api_links_site | bool
      ansible.builtin.command:
        argv:
          - tar
          - --append
          - "--file={{ provisioning_api_scratch.path }}/checkout.tar"
          - --sort=name
          - --mtime=@0
          - --owner=0
          - --group=0
          - --numeric-owner
          - --mode=u=rwX,go=rX
          - --exclude=__pycache__
          - --exclude=./.*
          - --exclude=./muster.toml
          - --exclude=./secrets.yaml
          - >-
            --exclude=./{{ (lookup('ansible.builtin.env', 'MUSTER_HOME') or provisioning_api_source ~ '/var')
            | relpath(__provisioning_api_site) }}
          - --transform=flags=r;s,^\.,site,
          - "--directory={{ __provisioning_api_site }}"
          - .
      delegate_to: localhost
      become: false
      changed_when: false
      check_mode: false

    - name: Pack a link to the control node's own site # noqa: command-instead-of-module
      when: __provisioning_api_links_site | bool
      ansible.builtin.shell:
        chdir: "{{ provisioning_api_scratch.path }}"
        cmd: |
          set -e
          ln --symbolic {{ __provisioning_api_own_site }} site
          tar --append --file=checkout.tar --mtime=@0 --owner=0 --group=0 --numeric-owner site
      delegate_to: localhost
      become: false
      changed_when: false
      check_mode: false

    - name: Copy it packed
      ansible.builtin.copy:
        src: "{{ provisioning_api_scratch.path }}/checkout.tar"
        dest: "{{ __provisioning_api_archive }}"
        owner: root
        group: root
        mode: "0644"
      register: provisioning_api_copied
  always:
    - name: Remove the folder for the packed checkout
      ansible.builtin.file:
        path: "{{ provisioning_api_scratch.path }}"
        state: absent
      delegate_to: localhost
      become: false
      changed_when: false
      check_mode: false

- name: Make the folder of the checkout
  ansible.builtin.file:
    path: "{{ provisioning_api_checkout }}"
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Check whether this checkout is unpacked
  ansible.builtin.command:
    argv: [cmp, --silent, "{{ __provisioning_api_archive }}", "{{ provisioning_api_checkout }}/.checkout.tar"]
  register: provisioning_api_unpacked
  changed_when: false
  failed_when: false
  check_mode: false

- name: Replace the old checkout
  when: provisioning_api_unpacked.rc != 0 and not ansible_check_mode
  notify: Restart Muster
  block:
    # Unpacked in another folder first, so that running programs miss their code only for a moment.
    - name: Unpack the new checkout and move it in place # noqa: command-instead-of-module
      ansible.builtin.shell:
        chdir: "{{ provisioning_api_checkout }}"
        cmd: |
          set -e
          rm -rf .new .old
          mkdir .new .old
          tar --extract --no-same-owner --file={{ __provisioning_api_archive }} --directory=.new
          sync --file-system .new
          find . -mindepth 1 -maxdepth 1 ! -name .venv ! -name .new ! -name .old -exec mv -t .old {} +
          find .new -mindepth 1 -maxdepth 1 -exec mv -t . {} +
          rm -rf .new .old
      changed_when: true

    # Last, and after the files are on the disk, so that the run after an interrupted one unpacks again.
    - name: Record which checkout is unpacked
      ansible.builtin.copy:
        src: "{{ __provisioning_api_archive }}"
        dest: "{{ provisioning_api_checkout }}/.checkout.tar"
        remote_src: true
        owner: root
        group: root
        mode: "0644"

- name: Record where the checkout came from
  ansible.builtin.copy:
    content: "{{ provisioning_api_origin.stdout }}\n"
    dest: "{{ provisioning_api_checkout }}/source.json"
    owner: root
    group: root
    mode: "0644"
  when: not ansible_check_mode

# The launcher installs Python and the pins of constraints.txt if they, or the checkout's path, have
# changed.
- name: Install the Python packages
  ansible.builtin.command:
    argv: ["{{ provisioning_api_checkout }}/muster", --help]
  environment: "{{ provisioning_api_pip_environment }}"
  register: provisioning_api_launched
  changed_when: "'installing Python packages' in provisioning_api_launched.stderr"
  notify: Restart Muster

# The services cannot write here, so every command and flow would compile all that it imports.
# Files that are up to date are skipped. A file that cannot be compiled (exit code 1) only costs time.
- name: Compile the Python code
  ansible.builtin.command:
    chdir: "{{ provisioning_api_checkout }}"
    argv: [.venv/bin/python, -m, compileall, -qq, -j, "0", -x, /tests/, "{{ provisioning_api_checkout }}"]
  register: provisioning_api_compiled
  changed_when: false
  failed_when: provisioning_api_compiled.rc > 1
  when: not ansible_check_mode
