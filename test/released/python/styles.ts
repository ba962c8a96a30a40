/** Ways in which owners write work(). Each is a body, or definitions and a body. rig.py has the rest. */

const SERIAL = 'port = Serial()\ndef level(): port.write(b"B\\n"); return int(port.readline())\n';
const SOCKET = 'link = connect()\ndef level(): link.sendall(b"B\\n"); return int(link.recv(3))\n';
const I2C =
  'class bus:\n def write_byte(v): bus.v = v\n def read_byte(): return bus.v\ndef level(): bus.write_byte(80); return bus.read_byte()\n';
const FLAG = 'running = threading.Event()\ndef stop(): note("off"); running.clear()\n';
const LOCKED = 'def stop():\n with lock: note("off")\n';
const LOOP = 'while True:\n on()\n ';
const DRIVE = 'def drive(done): patrol(); done.set()\n';
const GAUGE = 'def level(): note_later("slow"); time.sleep(.12); note_later("/slow"); return 80\n';
const STATUS = 'def status(): level() == 80 or note("swap")\n';
const polling = (name: string) =>
  `${SERIAL}def ${name}():\n while not port.in_waiting:\n  time.sleep(.01)\n return int(port.readline())\n`;

export type Style = string | readonly [head: string, body: string];

/** The robot must stop at go(), or else shortly after its start. In `cliff*`, status() stops it. */
export const STYLES: Readonly<Record<string, Style>> = {
  loop: 'patrol()',
  'loop-roost': `${LOOP}roost.sleep(.05)`,
  'loop-async': `${LOOP}await asyncio.sleep(.05)`,
  'loop-slow': `${LOOP}time.sleep(2)`,
  'loop-event': `${LOOP}threading.Event().wait(.1)`,
  'loop-name': ['def read_route(): pass\n', 'patrol(read_route())'],
  'loop-path-join': 'patrol(os.path.join("a", "b"))',
  'loop-bare-except': 'while True:\n try:\n  on(); time.sleep(.1)\n except: pass',
  'loop-log': 'with open("log", "w") as f:\n while True:\n  on(); f.write("x"); time.sleep(.05)',
  'loop-in-named': ['def put_box(): patrol()\n', 'put_box()'],
  'loop-in-named-async': [
    'async def put_box():\n while True: on(); await asyncio.sleep(.05)\n',
    'await put_box()',
  ],
  camera: [
    'db = sqlite3.connect(":memory:")\ndef level(): return db.execute("select 80").fetchone()[0]\n',
    `${LOOP}in_c(.03)`,
  ],
  'camera-log': 'with open("log", "w") as f:\n while True:\n  on(); f.write("x"); in_c(.03)',
  'camera-photos': `${LOOP}with open("photo", "wb") as f: in_c(.03)`,
  'camera-speed': [
    'speed = 0\ndef stop():\n global speed; speed = 0; note("off")\n',
    `global speed\n${LOOP}speed = 30\n for _ in range(10): in_c(.03)`,
  ],
  'camera-video':
    'with open("video", "wb") as f:\n while True:\n  on(); f.write(bytes(9000)); in_c(.03)',
  'camera-encoding':
    'with open("video", "wb") as f:\n while True:\n  on(); f.write(bytes(9000)); sum(range(200000))',
  sequence: 'on(); time.sleep(.4)\n'.repeat(12),
  'sequence-event': 'on(); threading.Event().wait(.4)\n'.repeat(12),
  'sequence-named': [`def put_box():\n${' on(); time.sleep(.2)\n'.repeat(24)}`, 'put_box()'],
  'last-sleep': 'on(); time.sleep(3)',
  'long-sleep': 'on(); time.sleep(60)',
  'endless-wait': 'on(); queue.Queue().get()',
  'pump-sleep': 'on(); time.sleep(1.5); close()',
  'pump-event': 'on(); threading.Event().wait(1.5); close()',
  'pump-loop': 'on()\nfor _ in range(15): time.sleep(.1)\nclose()',
  'pump-run': 'on(); subprocess.run(["sleep", "1.5"]); close()',
  'pump-cycle': 'while True:\n note("open"); time.sleep(.8)\n close(); time.sleep(.5)',
  'pump-c-read': ['def read_scale(): in_c(1.5)\n', 'on(); read_scale(); close()'],
  'pump-asyncio-run': 'on(); asyncio.run(asyncio.sleep(1.5)); close()',
  'pump-queue': 'on()\ntry: queue.Queue().get(timeout=1.5)\nexcept queue.Empty: close()',
  'pump-system': 'on(); os.system("sleep 1.5"); close()',
  'pump-finally': 'on()\ntry:\n for _ in range(15): time.sleep(.1)\nfinally: close()',
  'pump-named-loop': [
    'def read_scale():\n for _ in range(15): time.sleep(.1)\n',
    'on(); read_scale(); close()',
  ],
  flag: [FLAG, 'running.set()\nwhile running.is_set():\n on(); time.sleep(.02)\nclose()'],
  'flag-break': [
    FLAG,
    'running.set()\nwhile True:\n if not running.is_set(): break\n on(); time.sleep(.02)\nclose()',
  ],
  'flag-locked': [
    FLAG,
    'running.set()\nwith lock:\n while running.is_set():\n  on(); time.sleep(.02)\nclose()',
  ],
  cancelled: 'while not roost.cancelled():\n on(); time.sleep(.05)\nclose()',
  'cancelled-late': 'on()\nfor _ in range(15): time.sleep(.1)\nif roost.cancelled(): close()',
  'lock-loop': [LOCKED, 'with lock: patrol()'],
  'lock-sleep': [LOCKED, 'with lock: on(); time.sleep(3)'],
  'lock-pump': [LOCKED, 'with lock: on(); time.sleep(1.5); close()'],
  'save-json': [
    'data = [[i, i / 2] for i in range(60000)]\n',
    'with open("map", "w") as f: go(); json.dump(data, f)\nclose()',
  ],
  'save-loop':
    'with open("map", "w") as f:\n go(); end = time.time() + .3\n while time.time() < end:\n  f.write("x")\nclose()',
  'save-long-loop':
    'with open("map", "w") as f:\n go(); end = time.time() + 1.5\n while time.time() < end:\n  f.write("x")\nclose()',
  'save-named-loop': [
    'def write_map():\n with open("map", "w") as f:\n  go(); end = time.time() + 1.5\n  while time.time() < end:\n   f.write("x")\n',
    'write_map(); close()',
  ],
  'save-rows':
    'with open("map", "w") as f:\n go()\n for row in range(100):\n  for cell in range(5000):\n   f.write(f"{cell},")\nclose()',
  'save-rename': [
    'import gzip\n',
    'with gzip.open("new", "wt") as f: go(); json.dump(list(range(90000)), f)\nos.replace("new", "map")\nclose()',
  ],
  'save-with-sleeps':
    'with open("map", "w") as f:\n go()\n for _ in range(15): f.write("x"); time.sleep(.1)\nclose()',
  'script-run': 'subprocess.run(SCRIPT)',
  'script-shell': 'subprocess.run(SHELL + " >log; true", shell=True)',
  'script-popen': 'subprocess.Popen(SCRIPT).wait()',
  'script-system': 'os.system(SHELL)',
  'script-poll': 'p = subprocess.Popen(SCRIPT)\nwhile p.poll() is None: roost.sleep(.1)',
  'script-short': 'os.system("sleep 1.5; echo close 1e9 >>notes")',
  'script-long': 'subprocess.Popen("sleep 4.3; echo close 1e9 >>notes", shell=True).wait()',
  'script-background':
    'subprocess.Popen("sleep 4.3; echo close 1e9 >>notes", shell=True); patrol()',
  'script-named': 'subprocess.run(" ".join(SCRIPT) + "; true", shell=True)',
  'script-log': 'with open("log", "w") as f: subprocess.run(SCRIPT, stdout=f)',
  'script-finally': 'p = subprocess.Popen(SCRIPT)\ntry: p.wait()\nfinally: p.terminate()',
  'script-pipe': 'p = subprocess.Popen(SCRIPT, stdout=subprocess.PIPE)\nfor line in p.stdout: pass',
  'script-async':
    'p = await asyncio.create_subprocess_exec(*SCRIPT)\nawait asyncio.wait_for(p.wait(), 60)',
  thread: 'spawn(patrol).join()',
  'thread-roost': ['def creep():\n while True: on(); roost.sleep(.05)\n', 'spawn(creep).join()'],
  'thread-async': 'await asyncio.get_running_loop().run_in_executor(None, patrol)',
  'thread-blocked':
    'on(); await asyncio.get_running_loop().run_in_executor(None, threading.Event().wait)',
  'thread-pool': [
    'from concurrent import futures\npool = futures.ThreadPoolExecutor()\n',
    'pool.submit(patrol).result()',
  ],
  'thread-event': [DRIVE, 'done = threading.Event(); spawn(drive, done); done.wait()'],
  'thread-global-event': [`${DRIVE}done = threading.Event()\n`, 'spawn(drive, done); done.wait()'],
  'thread-from-import': [
    'order, done = threading.Event(), threading.Event()\nspawn(lambda: (order.wait(), patrol(), done.set()))\n',
    'order.set(); done.wait()',
  ],
  'thread-orders': [
    'orders = queue.Queue()\ndef serve():\n while True:\n  job, done = orders.get(); job(); done.set()\nspawn(serve)\n',
    'done = threading.Event(); orders.put((patrol, done)); done.wait()',
  ],
  'thread-results': [
    'orders, results = queue.Queue(), queue.Queue()\ndef serve():\n while True: results.put(orders.get()())\nspawn(serve)\n',
    'orders.put(patrol); results.get()',
  ],
  'thread-bumper': [
    'orders, bump = queue.Queue(), threading.Event()\ndef serve():\n while True:\n  if orders.get()(): bump.set()\nspawn(serve)\n',
    'orders.put(on); bump.wait()',
  ],
  'thread-variable':
    'done = []; spawn(lambda: done.append(patrol()))\nwhile not done: time.sleep(.05)',
  'thread-listener-from-import': [
    'bell = threading.Event()\ndef listen(): time.sleep(60); bell.set()\nspawn(listen)\n',
    'bell.wait()',
  ],
  'thread-listener': [
    'bell = threading.Event()\ndef listen(): time.sleep(60); bell.set()\n',
    'spawn(listen); bell.wait()',
  ],
  'thread-in-c': 'await asyncio.get_running_loop().run_in_executor(None, in_c, 60)',
  'thread-pump': ['def pump(): on(); roost.sleep(1.5); close()\n', 'spawn(pump).join()'],
  'thread-pump-loop': [
    'def pump():\n for _ in range(15): time.sleep(.1)\n close()\n',
    'spawn(pump).join()',
  ],
  'thread-pump-roost-loop': [
    'def pump():\n for _ in range(15): roost.sleep(.1)\n close()\n',
    'spawn(pump).join()',
  ],
  'thread-long': 'spawn(chore).join()',
  'thread-background': 'spawn(chore); patrol()',
  'thread-watched': 't = spawn(chore)\nwhile t.is_alive(): on(); roost.sleep(.05)',
  'task-wait': [
    'async def creep():\n while True: on(); await asyncio.sleep(.05)\n',
    'await asyncio.wait([asyncio.ensure_future(creep())])',
  ],
  'serial-ask': [SERIAL, `${LOOP}port.write(b"0.02\\n"); check(int(port.readline()))`],
  'serial-one-way': [SERIAL, `${LOOP}level(); port.write(b"M\\n"); time.sleep(.05)`],
  'serial-one-way-async': [SERIAL, `${LOOP}port.write(b"M\\n"); await asyncio.sleep(.05)`],
  'serial-drive': [
    `${SERIAL}def stop(): port.write(b"M\\n"); note("off")\n`,
    'on(); port.write(b"M\\n"); go(); time.sleep(60)',
  ],
  'serial-pause': [
    SERIAL,
    `${LOOP}port.write(b"0.01\\n"); roost.sleep(.2); check(int(port.readline()))`,
  ],
  'serial-long-pause': [
    SERIAL,
    `${LOOP}port.write(b"0.8\\n"); time.sleep(1); check(int(port.readline()))`,
  ],
  'serial-poll': [polling('wait_reply'), `${LOOP}port.write(b"0.3\\n"); check(wait_reply())`],
  'serial-slow-poll': [polling('read_reply'), `${LOOP}port.write(b"1.8\\n"); check(read_reply())`],
  'serial-status-long-pause': [
    `${SERIAL}${STATUS}`,
    `${LOOP}port.write(b"0.01\\n"); time.sleep(1); check(int(port.readline()))`,
  ],
  'serial-status-slow-poll': [
    `${polling('read_reply')}${STATUS}`,
    `${LOOP}port.write(b"1.8\\n"); check(read_reply())`,
  ],
  'serial-named-loop': [`${SERIAL}def put_box(): patrol()\n`, 'put_box()'],
  'socket-pause': [
    SOCKET,
    `${LOOP}link.sendall(b"0.01\\n"); time.sleep(.2); check(int(link.recv(3)))`,
  ],
  'socket-async': [
    SOCKET,
    `${LOOP}link.sendall(b"0.8\\n"); go(); await asyncio.sleep(1); check(int(link.recv(3)))`,
  ],
  'i2c-sleep': [I2C, `${LOOP}bus.write_byte(5); time.sleep(.02); check(bus.read_byte())`],
  'i2c-roost': [I2C, `${LOOP}bus.write_byte(5); roost.sleep(.02); check(bus.read_byte())`],
  'i2c-async': [I2C, `${LOOP}bus.write_byte(5); await asyncio.sleep(.02); check(bus.read_byte())`],
  cliff: 'on(); roost.sleep(60)',
  'cliff-lock': 'with lock: on(); go(); roost.sleep(60)',
  'cliff-lock-plain': 'with lock: on(); go(); time.sleep(60)',
  'cliff-lock-shared-with-gauge': [
    'def level():\n with lock: return 80\n',
    'with lock: on(); go(); roost.sleep(60)',
  ],
  'cliff-lock-serial': [SERIAL, 'with lock: on(); go(); roost.sleep(60)'],
  'cliff-named': ['def put_box(): on(); go(); roost.sleep(60)\n', 'put_box()'],
  'cliff-named-serial': [`${SERIAL}def put_box(): on(); go(); roost.sleep(60)\n`, 'put_box()'],
  'cliff-named-on-the-port': [
    `${SERIAL}sense = status\ndef status(): port.write(b"M\\n"); return sense()\ndef put_box(): on(); go(); roost.sleep(60)\n`,
    'put_box()',
  ],
  'cliff-named-loop-on-the-port': [
    `${SERIAL}sense = status\ndef status(): level(); return sense()\ndef put_box(): go(); patrol()\n`,
    'put_box()',
  ],
  'cliff-sequence': `on(); go()\n${'time.sleep(.4)\n'.repeat(6)}`,
  gauge: [GAUGE, `${LOOP}roost.sleep(.02)`],
  'gauge-plain': [GAUGE, `${LOOP}time.sleep(.02)`],
  'gauge-on-the-port': [
    `${SERIAL}ask = level\n${GAUGE.replace('return 80', 'return ask()')}`,
    `${LOOP}roost.sleep(.02)`,
  ],
  'gauge-serial': [`${SERIAL}${GAUGE}`, `${LOOP}roost.sleep(.02)`],
};
