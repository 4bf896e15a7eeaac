using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace Massif.Reb.Protocol;

/// <summary>
/// Checks internal invariants, also in production. A broken one stops the replica, because the group tolerates a silent replica but
/// not a wrong answer.
/// </summary>
public static class Invariant
{
    /// <summary>Checks a condition that can be false only because of an error in this program.</summary>
    /// <exception cref="InvariantViolationException">The condition does not hold.</exception>
    public static void Holds(
        [DoesNotReturnIf(false)] bool condition,
        [CallerArgumentExpression(nameof(condition))] string? text = null)
    {
        if (!condition) throw new InvariantViolationException($"Invariant does not hold: {text}");
    }
}

/// <summary>An internal invariant is broken because of an error in this program; the replica ends.</summary>
public sealed class InvariantViolationException(string message) : Exception(message);
