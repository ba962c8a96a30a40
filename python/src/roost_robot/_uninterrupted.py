"""The block and the decorator that keep cancellations and sensors out."""

from __future__ import annotations

import inspect
import sys
import threading
from collections.abc import Callable, Generator
from contextlib import closing
from functools import wraps
from types import FrameType
from typing import Any, TypeVar, cast

from ._activity import Block, are_sensors_excluded, is_in_block, open_blocks
from ._call import current_activity, current_call
from ._position import transparent
from ._runner import Runner
from ._shared import TICK_S, Cancelled, load_asyncio, now, plain_sleep

Function = TypeVar("Function", bound="Callable[..., Any]")


class Uninterrupted:
    """It may be nested, reused and shared between threads."""

    def __init__(self, find_runner: Callable[[], Runner | None]) -> None:
        # A decorator is created before the runner.
        self.find_runner = find_runner
        self.blocks: list[Block] = []

    def __call__(self, function: Function) -> Function:
        @transparent
        def call(*arguments: Any, **keys: Any) -> Any:
            with Uninterrupted(self.find_runner):
                return function(*arguments, **keys)

        @transparent
        async def call_async(*arguments: Any, **keys: Any) -> Any:
            async with Uninterrupted(self.find_runner):
                return await function(*arguments, **keys)

        if not callable(function):
            raise TypeError(
                "uninterrupted() takes no duration; write `with roost.uninterrupted():`"
            )
        if inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function):
            raise TypeError("in a function with yield, write `with roost.uninterrupted():` instead")
        wrapper = call_async if inspect.iscoroutinefunction(function) else call
        return cast(Function, wraps(function)(wrapper))

    def __enter__(self) -> None:
        with closing(self.enter(sys._getframe(1))) as pauses:
            for _ in pauses:
                plain_sleep(TICK_S / 5)

    async def __aenter__(self) -> None:
        with closing(self.enter(None)) as pauses:
            for _ in pauses:
                await load_asyncio().sleep(TICK_S / 5)

    def __exit__(self, kind: object, *_: object) -> None:
        self.exit(sys._getframe(1), has_raised=kind is not None)

    async def __aexit__(self, kind: object, *_: object) -> None:
        self.exit(sys._getframe(1), has_raised=kind is not None)

    def enter(self, caller: FrameType | None) -> Generator[None, None, None]:
        """Yields whenever it must pause. `caller` is None if the event loop runs meanwhile."""
        call, runner = current_call(), self.find_runner()
        if call and not call.is_motion:
            runner = None  # a sensor has its turn already, and stop() must not wait
        if runner and not are_sensors_excluded():
            yield from runner.offer_turn(caller)
        block = Block(current_activity())
        self.blocks.append(block)
        open_blocks.append(block)
        try:
            while runner and runner.is_reading_elsewhere(caller):
                yield
        except BaseException:
            self.leave()
            raise
        if motion := runner and runner.canceled_motion_of_thread():
            motion.note_step()

    def exit(self, caller: FrameType, *, has_raised: bool) -> None:
        block, runner = self.leave(), self.find_runner()
        motion = runner and runner.interrupting_motion_of_thread()
        if not (runner and motion) or has_raised or is_in_block():
            return
        # The next block would get no time, so the function ends between the two.
        if block.entered_at < motion.force_at <= now():
            raise Cancelled
        runner.resume_tracing(caller)

    def leave(self) -> Block:
        blocks = self.blocks.copy()
        block = ([each for each in blocks if each.thread == threading.get_ident()] or blocks)[-1]
        self.blocks.remove(block)
        open_blocks.remove(block)
        return block
