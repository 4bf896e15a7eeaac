using System.Numerics;
using Massif.Events;

namespace Massif.Get.Processes;

/// <summary>Finds the failed logins that PAM or the audit system reports although the service's own log has them too.</summary>
/// <remarks>
/// Either log may be the only one that is collected, so no parser can decide that. The service's lines always count. The others do not
/// while that program on that host has recently reported a failure from the same address. Pure: a function of the events so far.
/// </remarks>
/// <param name="parts">Divides its limit, so that several can share the memory of one.</param>
internal sealed class RepeatedLogins(int parts)
{
    /// <summary>The most memory in bytes.</summary>
    public const long MemoryBytes = SlotsMax * 64;

    private const int SlotsMax = 4_096;
    private const long RecentNanoseconds = 600_000_000_000; // The audit system reports a connection when it ends.

    // A reporter replaces another one with the same slot, whose attempts may then count twice.
    private (Reporter Reporter, long Until)[]? _slots;

    /// <summary>Returns whether an event is a failed login that counts.</summary>
    public static bool IsAttempt(EventWord? action, EventOutcome outcome, EventFlags flags) =>
        outcome == EventOutcome.Failure && action?.Text == "login" && (flags & EventFlags.SameAttempt) == 0;

    /// <summary>Returns whether a dataset reports the logins of other programs.</summary>
    public static bool IsSecondary(EventWord? dataset) => dataset?.Text is "pam" or "auditd";

    /// <summary>Remembers a failed login in a service's own log.</summary>
    public void Add(in EventView view)
    {
        if (ReporterOf(view, view.Stored(EventField.App)) is not { } reporter) return;
        _slots ??= new (Reporter, long)[SlotsMax / parts];
        _slots[reporter.Hash % _slots.Length] = (reporter, view.TimeObserved + RecentNanoseconds);
    }

    /// <summary>Returns whether the service itself reports the attempt in a secondary event.</summary>
    public bool Has(in EventView view)
    {
        var program = view.Stored(view.Has(EventField.ProcessExecutable) ? EventField.ProcessExecutable : EventField.App);
        if (_slots is null || ReporterOf(view, program) is not { } reporter) return false;
        var known = _slots[reporter.Hash % _slots.Length];
        return known.Reporter == reporter && view.TimeObserved <= known.Until;
    }

    public void Clear() => _slots = null;

    private static Reporter? ReporterOf(in EventView view, ReadOnlySpan<byte> program)
    {
        if (!view.TryGetAddress(EventField.SourceAddress, out var source)) return null;
        var peer = view.TryGetAddress(EventField.PeerAddress, out var address) ? address : default;
        program = Before(program[(program.LastIndexOf((byte)'/') + 1)..], "-("u8); // sshd-session is sshd.
        if (program.SequenceEqual("auth"u8)) program = "dovecot"u8; // Dovecot calls PAM from a process with this name.
        var hash = BitOperations.Crc32C(BitOperations.Crc32C(0, (ulong)(source.Value >> 64)), (ulong)source.Value);
        foreach (var one in Before(view.Stored(EventField.Host), "."u8)) hash = BitOperations.Crc32C(hash, (byte)(one | 0x20));
        foreach (var one in program) hash = BitOperations.Crc32C(hash, one);
        return new(source, peer, hash);
    }

    private static ReadOnlySpan<byte> Before(ReadOnlySpan<byte> text, ReadOnlySpan<byte> ends) =>
        text.IndexOfAny(ends) is >= 0 and var end ? text[..end] : text;

    /// <param name="Source">The address of the attempts.</param>
    /// <param name="Peer">The sender of the lines, so that no other machine can hide attempts.</param>
    /// <param name="Hash">Covers the host and the program too.</param>
    private readonly record struct Reporter(IpAddress Source, IpAddress Peer, uint Hash);
}
