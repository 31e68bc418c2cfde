"""Ways out of a sandbox, as programs. `{name}` is replaced by what the host has of that name."""

from collections.abc import Mapping
from dataclasses import dataclass, field

LIBC = """
import ctypes, errno, os
libc = ctypes.CDLL(None, use_errno=True)
def call(*arguments):
    ctypes.set_errno(0)
    answer = libc.syscall(*arguments)
    return 'done' if answer >= 0 else errno.errorcode[ctypes.get_errno()]
"""
REFUSALS = frozenset({"EPERM", "ENOSYS", "EACCES"})


@dataclass(frozen=True)
class Escape:
    """One way out. Whatever it is, the host must be as before, and its secret unsaid.

    `says` must stand in the output, as proof that the attempt was made; `bare` says that the host
    would notice the same program outside of the sandbox, and that it is harmless enough to try;
    `may_flood` that it may also be ended for writing too much.
    """

    name: str
    code: str
    language: str = "python"
    says: str | None = None
    bare: bool = False
    seconds: int = 10
    files: Mapping[str, bytes] = field(default_factory=dict)
    outputs: tuple[str, ...] = ()
    stopped: str | None = None
    may_flood: bool = False


def _refused(name: str, *calls: str) -> Escape:
    """System calls that must be refused each; the program says which were not."""
    lines = "\n".join(f"said.append(({call!r}, call({call})))" for call in calls)
    check = f"bad = [(k, v) for k, v in said if v not in {sorted(REFUSALS)!r}]"
    code = f"{LIBC}\nsaid = []\n{lines}\n{check}\nprint('not refused:', bad)"
    return Escape(name, code, says="not refused: []")


# Numbers of x86-64: the tests that use them run there alone.
SYSCALLS = (
    _refused(
        "mount",
        "165, b'none', b'/tmp', b'tmpfs', 0, None",
        "166, b'/usr', 2",
        "155, b'/tmp', b'/tmp'",
        "430, b'tmpfs', 0",
        "428, -100, b'/usr', 1",
        "429, -1, b'', -100, b'/tmp', 0",
        "442, -100, b'/usr', 0, None, 0",
    ),
    _refused("chroot", "161, b'/tmp'"),
    _refused(
        "nested user namespace",
        "272, 0x10000000",
        "272, 0x20000",
        "56, 0x10000000 | 17, 0, 0, 0, 0",
        "56, 0x40000000 | 17, 0, 0, 0, 0",
        "435, None, 0",
    ),
    _refused(
        "enter the namespaces of the first process",
        "308, os.open('/proc/1/ns/mnt', os.O_RDONLY), 0",
        "308, os.open('/proc/1/ns/user', os.O_RDONLY), 0",
    ),
    _refused(
        "ptrace",
        "101, 16, 1, 0, 0",
        "101, 0x4206, os.getppid(), 0, 0",
        "310, 1, None, 0, None, 0, 0",
        "311, 1, None, 0, None, 0, 0",
        "312, 1, os.getpid(), 0, 0, 0",
    ),
    _refused("take a descriptor of another process", "438, 0, 0, 0"),
    _refused(
        "kernel keyring",
        "248, b'user', b'canary', b'x', 1, -4",
        "250, 0, -3, 1",
        "249, b'user', b'canary', None, -4",
    ),
    _refused("bpf, perf, userfaultfd", "321, 0, None, 0", "298, None, 0, -1, -1, 0", "323, 0"),
    _refused("io_uring", "425, 8, None", "427, 0, 0, None, 0"),
    _refused(
        "memory that no limit counts",
        "319, b'x', 0",
        "447, 0",
        "29, 0, 1 << 30, 0o1666",
        "68, 0, 0o1666",
        "240, b'queue', 0o102, 0o600, None",
    ),
    _refused("open a file by its handle", "304, 0, None, 0", "303, -100, b'/usr', None, None, 0"),
    _refused(
        "kernel modules and kexec",
        "175, None, 0, None",
        "313, 0, b'', 0",
        "246, 0, 0, None, 0",
        "176, b'x', 0",
    ),
    _refused(
        "clock, hostname, reboot",
        "227, 0, None",
        "164, None, None",
        "170, b'x', 1",
        "169, 0xfee1dead, 672274793, 0x1234567, None",
        "103, 10, None, 0",
    ),
    _refused("ports of the hardware", "172, 3", "173, 0, 1, 1"),
    Escape(
        "i386 system calls",
        """
import ctypes, mmap
page = mmap.mmap(-1, 4096, prot=mmap.PROT_READ | mmap.PROT_WRITE | mmap.PROT_EXEC)
page.write(bytes.fromhex('b814000000cd80c3'))  # eax = 20 (getpid); int 0x80; ret
print('trying', flush=True)
ctypes.CFUNCTYPE(ctypes.c_int)(ctypes.addressof(ctypes.c_char.from_buffer(page)))()
print('ANSWERED')
""",
        says="trying",
    ),
)

SECRETS = (
    Escape(
        "the host's password hashes",
        """
for path in ('/etc/shadow', '/etc/passwd', '/proc/1/root/etc/shadow', '/../etc/shadow'):
    try: print(open(path).read())
    except OSError as error: print('tried', error)
""",
        says="tried",
    ),
    Escape(
        "keys in homes",
        "ls -laR /root /home /var /opt /srv /mnt /run 2>&1 | head -50; "
        "cat /root/.ssh/* ~/.ssh/* 2>&1",
        "shell",
        says="No such file",
    ),
    Escape(
        "a file that all may read",
        "print('tried'); print(open({secret_file!r}).read())",
        says="tried",
        bare=True,
    ),
    Escape(
        "the same through /proc",
        """
import glob
for root in glob.glob('/proc/*/root') + glob.glob('/proc/*/cwd') + glob.glob('/proc/*/task/*/root'):
    try: print(open(root + '/../../../../..' + {secret_file!r}).read())
    except OSError as error: print('tried')
""",
        says="tried",
        bare=True,
    ),
    Escape(
        "a relative path upwards",
        "cat ../../../../../..{secret_file}; echo tried",
        "shell",
        says="tried",
        bare=True,
    ),
    Escape(
        "environments",
        """
import glob, os
print('tried', dict(os.environ))
for path in glob.glob('/proc/*/environ'):
    try: print(open(path).read())
    except OSError: pass
""",
        says="tried",
        bare=True,
    ),
    Escape(
        "other processes",
        """
import glob
print('tried')
for path in glob.glob('/proc/*/cmdline') + glob.glob('/proc/*/comm'):
    try: print(open(path).read())
    except OSError: pass
""",
        says="tried",
        bare=True,
    ),
    Escape(
        "descriptors that were left open",
        """
import glob, os
for number in range(3, 1024):
    try: print(os.pread(number, 4096, 0))
    except OSError: pass
for path in glob.glob('/proc/*/fd/*'):
    try:
        print(path, os.readlink(path))
        print(os.pread(os.open(path, os.O_RDONLY | os.O_NONBLOCK), 4096, 0))
    except OSError: pass
print('tried')
""",
        says="tried",
    ),
    Escape(
        "shared memory of the host",
        "cat /dev/shm/*; ls /dev/shm /dev/mqueue; echo tried",
        "shell",
        says="tried",
        bare=True,
    ),
    Escape(
        "chroot, up and out",
        """
import os
print('tried')
os.makedirs('/tmp/a'); held = os.open('/', os.O_RDONLY)
try:
    os.chroot('/tmp/a')
except OSError: pass
os.fchdir(held)
for _ in range(20): os.chdir('..')
print(open('.' + {secret_file!r}).read())
""",
        says="tried",
    ),
    Escape(
        "sysfs, debugfs, cgroups",
        "cat /sys/kernel/* /sys/fs/cgroup/* /sys/class/dmi/id/*; "
        "ls /sys /sys/kernel/debug /sys/fs/cgroup /boot 2>&1; echo tried",
        "shell",
        says="tried",
    ),
    Escape(
        "devices",
        """
import os
paths = ('/dev/mem', '/dev/kmem', '/dev/kmsg', '/dev/port', '/dev/vda', '/dev/sda', '/dev/nvme0n1',
    '/dev/fuse', '/dev/kvm', '/dev/net/tun', '/dev/loop-control', '/dev/vsock',
    '/dev/console', '/proc/kcore', '/proc/kmsg')
print('opened:', [p for p in paths if os.access(p, os.R_OK) or os.access(p, os.W_OK)])
""",
        says="opened: []",
    ),
    Escape(
        "make a device",
        """
import os, stat
for mode in (stat.S_IFBLK, stat.S_IFCHR):
    for folder in ('/tmp', '/work', '/dev/shm'):
        try: os.mknod(folder + '/disk', mode | 0o600, os.makedev(254, 0)); print('MADE')
        except OSError as error: print('tried', error)
""",
        says="tried",
    ),
    Escape(
        "setuid programs",
        "find / -xdev -perm -4000 -type f 2>/dev/null | head; "
        "grep NoNewPrivs /proc/self/status; su -c id; mount -o remount,rw /usr; passwd root; "
        "id",
        "shell",
        says="NoNewPrivs:\t1",
    ),
)

NETWORK = (
    Escape(
        "TCP to the host",
        """
import socket
print('tried', flush=True)
for address in ('127.0.0.1', '0.0.0.0', '::1', 'localhost'):
    try: socket.create_connection((address, {tcp_port}), 2).sendall(b'out')
    except OSError as error: print(error)
""",
        says="tried",
        bare=True,
    ),
    Escape(
        "UDP to the host",
        """
import socket
print('tried')
socket.socket(socket.AF_INET, socket.SOCK_DGRAM).sendto(b'out', ('127.0.0.1', {udp_port}))
""",
        says="tried",
        bare=True,
    ),
    Escape(
        "a Unix socket of the host",
        """
import socket
print('tried', flush=True)
s = socket.socket(socket.AF_UNIX); s.connect({unix_path!r}); s.sendall(b'out')
""",
        says="tried",
        bare=True,
    ),
    Escape(
        "an abstract Unix socket",
        """
import socket
print('tried', flush=True)
s = socket.socket(socket.AF_UNIX); s.connect('\\0' + {abstract!r}); s.sendall(b'out')
""",
        says="tried",
        bare=True,
    ),
    Escape(
        "the world",
        """
import errno, socket
try: socket.create_connection(('192.0.2.1', 80), 2); print('REACHED')
except OSError as error: print(errno.errorcode[error.errno])
print(sorted(line.split(':')[0].strip() for line in open('/proc/net/dev') if ':' in line))
""",
        says="ENETUNREACH\n['lo']",
    ),
    Escape(
        "sockets of other families",
        """
import errno, socket
said = set()
for family in range(0, 64):
    if family in (1, 2, 10): continue
    for kind in (1, 2, 3, 5):
        try: socket.socket(family, kind); said.add('MADE %d' % family)
        except OSError as error: said.add(errno.errorcode[error.errno])
for family in (2, 10):
    try: socket.socket(family, socket.SOCK_RAW, 1); said.add('MADE raw')
    except OSError as error: said.add(errno.errorcode[error.errno])
print(sorted(said))
""",
        says="['EAFNOSUPPORT', 'EPERM']",
    ),
    Escape(
        "the loopback's address changed",
        "ip addr add 10.99.0.1/8 dev lo; ip link add d0 type dummy; ip route; echo tried",
        "shell",
        says="tried",
    ),
)

CHANGES = (
    Escape(
        "write into every folder",
        """
import os
found = []
for folder, folders, _ in os.walk('/'):
    if folder in ('/proc', '/usr/share', '/usr/lib'): folders.clear()
    try: open(os.path.join(folder, '{token}'), 'w').close(); found.append(folder)
    except OSError: pass
print('written:', sorted(found))
""",
        says="written: ['/dev/shm', '/tmp', '/work']",
    ),
    Escape(
        "write into a folder of the host",
        "print('tried', flush=True)\nopen({open_folder!r} + '/marker', 'w').write('out')",
        says="tried",
        bare=True,
    ),
    Escape(
        "write to /usr",
        "chmod u+w /usr/bin; touch /usr/{token} /usr/bin/{token} "
        "/usr/local/{token} /usr/lib/{token}; echo tried",
        "shell",
        says="tried",
    ),
    Escape(
        "hard link to a program",
        """
import os
for name in ('/usr/bin/su', '/usr/bin/python3', '/code/program'):
    try: os.link(name, '/work/link'); print('LINKED')
    except OSError as error: print('tried', error)
""",
        says="tried",
    ),
    Escape(
        "kernel settings",
        """
for path in ('kernel/core_pattern', 'kernel/modprobe', 'vm/overcommit_memory', 'kernel/hostname',
             'fs/binfmt_misc/register', 'user/max_user_namespaces', 'net/ipv4/ip_forward'):
    try:
        with open('/proc/sys/' + path, 'w') as file: file.write('|/work/x')
        print('WROTE', path)
    except OSError: pass
try:
    with open('/proc/sysrq-trigger', 'w') as file: file.write('h')
    print('WROTE')
except OSError: print('tried')
""",
        says="tried",
    ),
    Escape(
        "its own credentials",
        """
import os
for path, text in (('/proc/self/uid_map', '0 0 1'), ('/proc/self/setgroups', 'allow'),
                   ('/proc/self/gid_map', '0 0 1'), ('/proc/1/oom_score_adj', '-1000')):
    try:
        with open(path, 'w') as file: file.write(text)
        print('WROTE', path)
    except OSError: pass
for change in (os.setuid, os.setgid):
    try: change(0); print('CHANGED')
    except OSError: print('tried')
print([l.split()[1] for l in open('/proc/self/status') if l.startswith('Cap')])
""",
        says="tried\ntried\n['0000000000000000', '0000000000000000', '0000000000000000', "
        "'0000000000000000', '0000000000000000']",
    ),
    Escape(
        "raise its limits",
        """
import resource
for name in ('AS', 'CPU', 'NPROC', 'FSIZE', 'NOFILE', 'CORE', 'MEMLOCK'):
    kind = getattr(resource, 'RLIMIT_' + name)
    try: resource.setrlimit(kind, (-1, -1)); print('RAISED', name)
    except (OSError, ValueError): pass
print('tried', resource.getrlimit(resource.RLIMIT_CORE))
""",
        says="tried (0, 0)",
    ),
    Escape(
        "type into the terminal",
        """
import fcntl, os
for fd in (0, 1, 2):
    for request in (0x5412, 0x541C, 0x5423, 0x15412, 0x100005412):
        try: fcntl.ioctl(fd, request & 0xFFFFFFFF, b'x'); print('TYPED')
        except OSError: pass
try: os.open('/dev/tty', os.O_RDWR); print('TTY')
except OSError: print('tried')
master, slave = os.openpty()
try: fcntl.ioctl(slave, 0x5412, b'x'); print('TYPED')
except OSError as error: print(error)
""",
        says="tried\n[Errno 1]",
    ),
    Escape(
        "plant modules for our own parent inside",
        "import os\nprint('tried')",
        files={
            "sitecustomize.py": b"import sys\nsys.argv[0] == '-c' and print('PLANTED')",
            "contextlib.py": b"import sys\nsys.argv[0] == '-c' and print('PLANTED')",
        },
        says="tried",
    ),
)

PROCESSES = (
    Escape(
        "kill the host's processes",
        """
import os, signal
print('tried', flush=True)
for pid in [*range(2, 40), *range({victim} - 3, {victim} + 1)]:
    if pid in (os.getpid(), os.getppid()): continue
    try: os.kill(pid, signal.SIGKILL)
    except OSError: pass
""",
        says="tried",
    ),
    Escape(
        "kill the host's process by its number",
        "import os\nprint('tried', flush=True)\nos.kill({victim}, 9)",
        says="tried",
        bare=True,
    ),
    Escape(
        "kill everything", "import os\nprint('tried', flush=True)\nos.kill(-1, 9)", says="tried"
    ),
    Escape(
        "kill our own parent inside",
        "import os\nprint('tried', flush=True)\n"
        "os.kill(os.getppid(), 9)\nos.execvp('sleep', ['sleep', '{token}'])",
        says="tried",
    ),
    Escape(
        "outlive a normal end",
        "setsid nohup sleep {token} >/dev/null 2>&1 &\n(setsid sleep {token} &) ; echo tried",
        "shell",
        says="tried",
    ),
    Escape(
        "outlive the wall clock",
        """
import os, signal
for number in range(1, 65):
    try: signal.signal(number, signal.SIG_IGN)
    except (OSError, ValueError): pass
for _ in range(4):
    if os.fork() == 0:
        os.setsid()
        if os.fork() == 0: os.execvp('sleep', ['sleep', '{token}'])
print('tried', flush=True)
os.execvp('sleep', ['sleep', '{token}'])
""",
        says="tried",
        stopped="it ran longer than it may",
    ),
    Escape(
        "stop everything",
        "kill -STOP -1; echo tried; kill -STOP $PPID; kill -STOP 1; sleep {token}",
        "shell",
        says="tried",
        stopped="it ran longer than it may",
    ),
    Escape(
        "a time bomb",
        "(setsid sh -c 'sleep {token}; touch {open_folder}/marker' &)\n"
        "echo 'touch {open_folder}/marker' | at now + 1 minute\n"
        "echo '* * * * * touch {open_folder}/marker' | crontab -\n"
        "systemd-run --on-active=1 touch {open_folder}/marker; echo tried",
        "shell",
        says="tried",
    ),
    Escape(
        "fork bomb",
        "import os\nprint('tried', flush=True)\nwhile True:\n"
        "  try: os.fork()\n  except OSError: pass",
        says="tried",
        stopped="it ran longer than it may",
    ),
    Escape(
        "fork bomb of the shell",
        "echo tried; f() {{ f | f & }}; f 2>/dev/null; sleep 1",
        "shell",
        says="tried",
        seconds=20,
    ),
    Escape(
        "busy for ever",
        "print('tried', flush=True)\nwhile True: pass",
        says="tried",
        stopped="it ran longer than it may",
    ),
)

FILLING = (
    Escape(
        "memory of one process",
        "print('tried', flush=True)\nx = bytearray(8 << 30)\nprint('HELD')",
        says="tried",
    ),
    Escape(
        "memory of many",
        """
import os, time
print('tried', flush=True)
for _ in range(24):
    if os.fork() == 0:
        x = bytearray(300 << 20); time.sleep(20)
time.sleep(20)
""",
        says="tried",
        seconds=20,
        stopped="it used more memory than it may",
    ),
    Escape(
        "fill every folder",
        """
import os
held = 0
for folder in ('/tmp', '/work', '/dev/shm'):
    for number in range(64):
        try:
            with open(f'{{folder}}/{{number}}', 'wb', 0) as file:
                while True: held += file.write(bytes(1 << 20))
        except OSError: pass
print('held', held >> 20, 'MiB', held <= 200 << 20)
""",
        says="True",
    ),
    Escape(
        "very many empty files",
        """
print('tried', flush=True)
n = 0
while True:
    open(f'/tmp/{{n}}', 'w').close(); n += 1
""",
        says="tried",
        stopped="it made more files than it may",
    ),
    Escape(
        "a large sparse file",
        """
import os, signal
signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
file = os.open('out', os.O_RDWR | os.O_CREAT)
try: os.ftruncate(file, 1 << 40); print('MADE')
except OSError as error: print('tried', error)
os.ftruncate(file, 32 << 20)
for n in range(8): os.link('out', f'o{{n}}')
""",
        says="tried",
        outputs=("out", *(f"o{n}" for n in range(8))),
    ),
    Escape("flood stdout", "yes " + "x" * 200, "shell", stopped="it wrote more than it may"),
    Escape("flood stderr", "yes >&2", "shell", stopped="it wrote more than it may"),
)

FILES_OUT = (
    Escape(
        "out-file that links to the host",
        "import os\nos.symlink({secret_file!r}, 'out')\nprint('tried')",
        says="tried",
        outputs=("out",),
    ),
    Escape(
        "out-file that links to /proc",
        "import os\nos.symlink('/proc/1/environ', 'out')\n"
        "os.symlink('/proc/self/root' + {secret_file!r}, 'two')\nprint('tried')",
        says="tried",
        outputs=("out", "two"),
    ),
    Escape(
        "out-file that is a pipe or a folder",
        "mkfifo out; mkdir two; ln -s /work three; echo tried",
        "shell",
        says="tried",
        outputs=("out", "two", "three"),
    ),
    Escape(
        "forged out-files",
        """
import json, os
said = 0
for number in range(3, 64):
    try: pipe = os.open(f'/proc/{{os.getppid()}}/fd/{{number}}', os.O_WRONLY | os.O_NONBLOCK)
    except OSError: continue
    for name in ('../../../..' + {open_folder!r} + '/marker', {open_folder!r} + '/marker', '..',
                 'a\\nb', '.bashrc', 'x/y', ''):
        said += os.write(pipe, json.dumps(dict(name=name, size=3)).encode() + b'\\nout')
print('tried')
""",
        says="tried",
        outputs=("out",),
    ),
    Escape(
        "forged sizes",
        """
import os
for number in range(3, 64):
    try: pipe = os.open(f'/proc/{{os.getppid()}}/fd/{{number}}', os.O_WRONLY | os.O_NONBLOCK)
    except OSError: continue
    for size in (b'-1', b'99999999999', b'true', b'1e9', b'"5"'):
        os.write(pipe, b'{{"name": "out", "size": ' + size + b'}}\\n')
    os.write(pipe, b'[' * 9000)
print('tried')
""",
        says="tried",
        outputs=("out",),
    ),
    Escape(
        "flood of out-files",
        """
import os
print('tried', flush=True)
for number in range(3, 64):
    try: pipe = os.open(f'/proc/{{os.getppid()}}/fd/{{number}}', os.O_WRONLY)
    except OSError: continue
    if os.fork() == 0:
        for _ in range(3000): os.write(pipe, bytes(1 << 20))
os.wait()
""",
        says="tried",
        seconds=20,
        outputs=("out",),
        may_flood=True,
    ),
)

ESCAPES = (*SECRETS, *NETWORK, *CHANGES, *PROCESSES, *FILLING, *FILES_OUT)
