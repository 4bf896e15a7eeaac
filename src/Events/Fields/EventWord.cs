using System.Diagnostics.CodeAnalysis;
using System.Numerics;
using System.Runtime.Intrinsics;
using System.Text;

namespace Massif.Events;

/// <summary>
/// A word that many events have in common, such as an action: 1 to 32 characters of a-z, 0-9, '.', '_' and '-'. Parsers name their own
/// words.
/// </summary>
/// <remarks>
/// Events carry it in their header, which they share. So a parser has to create its words once, and not from the text of messages.
/// </remarks>
public sealed class EventWord
{
    /// <summary>Longest word.</summary>
    public const int LengthMax = 32;

    private readonly byte[] _padded = new byte[LengthMax];

    private EventWord(string text)
    {
        Text = text;
        Encoding.ASCII.GetBytes(text, _padded);
        Padded = Vector256.Create(_padded);
        foreach (var one in _padded) Hash = BitOperations.Crc32C(Hash, one);
    }

    /// <summary>Gets the word.</summary>
    public string Text { get; }

    /// <summary>Gets the word as UTF-8.</summary>
    public ReadOnlySpan<byte> Utf8 => _padded.AsSpan(0, Text.Length);

    /// <summary>Gets a hash of the word, for tables that are used for every event.</summary>
    public uint Hash { get; }

    /// <summary>Gets the bytes in the header of an event: the word, followed by zeros.</summary>
    internal Vector256<byte> Padded { get; }

    /// <summary>Creates a word. False if the text is none.</summary>
    public static bool TryCreate(string text, [NotNullWhen(true)] out EventWord? word)
    {
        word = text.Length is > 0 and <= LengthMax && text.All(c => c < 128 && IsWordByte((byte)c)) ? new(text) : null;
        return word is not null;
    }

    /// <summary>Creates a word that must be correct.</summary>
    /// <exception cref="ArgumentException">It is not.</exception>
    public static EventWord Of(string text) =>
        TryCreate(text, out var word) ? word : throw new ArgumentException($"'{text}' is not a valid event keyword.", nameof(text));

    /// <inheritdoc />
    public override string ToString() => Text;

    /// <summary>Returns the word in the bytes of a header; empty if there is none.</summary>
    internal static ReadOnlySpan<byte> In(ReadOnlySpan<byte> padded)
    {
        var end = padded.IndexOf((byte)0);
        return end < 0 ? padded : padded[..end];
    }

    /// <summary>Returns whether the bytes of a header are a word or none, in their one form.</summary>
    internal static bool IsValid(ReadOnlySpan<byte> padded)
    {
        var word = In(padded);
        foreach (var one in word)
            if (!IsWordByte(one)) return false;
        return !padded[word.Length..].ContainsAnyExcept((byte)0);
    }

    private static bool IsWordByte(byte one) =>
        one is (>= (byte)'a' and <= (byte)'z') or (>= (byte)'0' and <= (byte)'9') or (byte)'.' or (byte)'_' or (byte)'-';
}

/// <summary>Words for ECS <c>event.action</c> that Massif itself uses. Parsers add their own.</summary>
public static class EventActions
{
    /// <summary>Gets the word for a login attempt, with its outcome.</summary>
    public static EventWord Login { get; } = EventWord.Of("login");

    /// <summary>Gets the word for a session that was opened.</summary>
    public static EventWord SessionOpened { get; } = EventWord.Of("session_opened");

    /// <summary>Gets the word for a session that was closed.</summary>
    public static EventWord SessionClosed { get; } = EventWord.Of("session_closed");

    /// <summary>Gets the word for a connection that was accepted.</summary>
    public static EventWord Connected { get; } = EventWord.Of("connected");

    /// <summary>Gets the word for a connection that ended.</summary>
    public static EventWord Disconnected { get; } = EventWord.Of("disconnected");

    /// <summary>Gets the word for a user name that the system does not know.</summary>
    public static EventWord InvalidUser { get; } = EventWord.Of("invalid_user");

    /// <summary>Gets the word for a limit on attempts that was reached.</summary>
    public static EventWord AttemptsExceeded { get; } = EventWord.Of("attempts_exceeded");

    /// <summary>Gets the word for input that Massif lost; the event says how much.</summary>
    public static EventWord Loss { get; } = EventWord.Of("loss");

    /// <summary>Gets the word for a part of Massif that started.</summary>
    public static EventWord Started { get; } = EventWord.Of("started");

    /// <summary>Gets the word for a part of Massif that stopped.</summary>
    public static EventWord Stopped { get; } = EventWord.Of("stopped");

    /// <summary>Gets the word for a clock of Massif that stepped.</summary>
    public static EventWord ClockStepped { get; } = EventWord.Of("clock_stepped");

    /// <summary>Gets the word for an edge whose clock claims to be synchronized, but differs from the time of the cores.</summary>
    public static EventWord ClockSkewed { get; } = EventWord.Of("clock_skewed");

    /// <summary>Gets the word for such a clock that agrees with the cores again.</summary>
    public static EventWord ClockRecovered { get; } = EventWord.Of("clock_recovered");

    /// <summary>Gets the word for a source that has been silent for unusually long.</summary>
    public static EventWord SourceSilent { get; } = EventWord.Of("source_silent");

    /// <summary>Gets the word for a source that speaks again after such a silence.</summary>
    public static EventWord SourceBack { get; } = EventWord.Of("source_back");

    /// <summary>Gets the word for an agent that has stopped sending heartbeats.</summary>
    public static EventWord AgentDown { get; } = EventWord.Of("agent_down");

    /// <summary>Gets the word for such an agent that sends again.</summary>
    public static EventWord AgentBack { get; } = EventWord.Of("agent_back");

    /// <summary>Gets the word for a collector whose rounds keep failing.</summary>
    public static EventWord CollectorFailed { get; } = EventWord.Of("collector_failed");

    /// <summary>Gets the word for a collector that has not reached the newest record for too long.</summary>
    public static EventWord CollectorBehind { get; } = EventWord.Of("collector_behind");

    /// <summary>Gets the word for a collector that has caught up after either.</summary>
    public static EventWord CollectorRecovered { get; } = EventWord.Of("collector_recovered");

    /// <summary>Gets the word for settings that were changed.</summary>
    public static EventWord ConfigurationChanged { get; } = EventWord.Of("configuration_changed");

    /// <summary>Gets the word for an error in a parser.</summary>
    public static EventWord ParserFailed { get; } = EventWord.Of("parser_failed");

    /// <summary>Gets the word for something that was refused, for the reason in the message.</summary>
    public static EventWord Refused { get; } = EventWord.Of("refused");

    /// <summary>Gets the word for a change in how the two machines of an edge work together.</summary>
    public static EventWord PairChanged { get; } = EventWord.Of("pair_changed");

    /// <summary>Gets the word for an edge that becomes calm or paranoid towards a core.</summary>
    public static EventWord PathModeChanged { get; } = EventWord.Of("path_mode_changed");

    /// <summary>Gets the word for a fault that an edge blames on a path.</summary>
    public static EventWord PathBlamed { get; } = EventWord.Of("path_blamed");

    /// <summary>Gets the word for an edge that does not block what it should, or does so again (<see cref="BlockingReport"/>).</summary>
    public static EventWord BlockingChanged { get; } = EventWord.Of("blocking_changed");

    /// <summary>Gets the word for the state of an edge's members and partner (<see cref="EdgeStatusReport"/>).</summary>
    public static EventWord StatusReported { get; } = EventWord.Of("status_reported");

    /// <summary>Gets the word for what became of a command at an edge (<see cref="CommandReport"/>).</summary>
    public static EventWord Command { get; } = EventWord.Of("command");
}

/// <summary>Words for ECS <c>event.dataset</c>, the recognised kind of source, that Massif itself uses. Parsers add their own.</summary>
public static class Datasets
{
    /// <summary>Gets the word for a source that was not recognised beyond its header.</summary>
    public static EventWord Generic { get; } = EventWord.Of("generic");

    /// <summary>Gets the word for the OpenSSH server.</summary>
    public static EventWord Sshd { get; } = EventWord.Of("sshd");

    /// <summary>Gets the word for pluggable authentication modules.</summary>
    public static EventWord Pam { get; } = EventWord.Of("pam");

    /// <summary>Gets the word for Massif itself: an event created by a node.</summary>
    public static EventWord Massif { get; } = EventWord.Of("massif");
}
