import roost_robot as roost
from gpiozero import MCP3008, Button, Motor

motor, contacts, gauge = Motor(17, 18), Button(4), MCP3008(0)
stop = motor.stop

def docked() -> bool:
    return bool(contacts.is_pressed)

def dock(pad: str) -> None:
    motor.forward(0.3)
    while not docked():
        roost.sleep(0.02)

def undock() -> None:
    motor.backward(0.3)
    roost.sleep(2)

def battery() -> "float | None":
    return roost.percent_of_volts(3 * gauge.voltage, "lithium-ion", cells=2)

if __name__ == "__main__":
    roost.run()
