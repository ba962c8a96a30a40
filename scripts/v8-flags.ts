/**
 * Simulations allocate many short-lived objects, and most of their code runs too briefly to repay
 * V8's most expensive compiler, TurboFan.
 */
export const V8_FLAGS = ['--min-semi-space-size=32', '--invocation-count-for-turbofan=40000'];
