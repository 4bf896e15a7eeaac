using System.Net;
using System.Text;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Settings;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Inputs;

/// <summary>The settings and counters of one input.</summary>
internal sealed class InputState(InputOptions options, int number, Counters counters)
{
    private const int SubjectCharactersMax = 256; // Every event of the connection carries it.

    private (IPEndPoint? Peer, ReceiveContext Context)? _last;

    public InputOptions Options => options;

    public int Number => number;

    /// <summary>Gets or sets whether its senders wait until their events are durable: it has asked once.</summary>
    public bool IsAwaited { get; set; }

    /// <summary>Gets or sets whether one of its messages has had a mark, which only a whole batch makes durable.</summary>
    public bool HasMarks { get; set; }

    private Counters.Counter Events { get; } = counters.Of($"massif_listener_events_total{{listener=\"{options.Name}\"}}");

    private Counters.Counter Truncated { get; } = counters.Of($"massif_listener_truncated_messages_total{{listener=\"{options.Name}\"}}");

    public Counters.Counter Discarded { get; } = counters.Of($"massif_listener_discarded_bytes_total{{listener=\"{options.Name}\"}}");

    public Counters.Counter Lost { get; } = counters.Of($"massif_listener_lost_datagrams_total{{listener=\"{options.Name}\"}}");

    /// <summary>Gets the counter of marked messages that were stored before. It appears with the first one.</summary>
    public Counters.Counter Repeats => field ??= counters.Of($"massif_listener_repeated_messages_total{{listener=\"{options.Name}\"}}");

    /// <summary>Gets the counter of erased lines that were read again. It appears with the first one.</summary>
    public Counters.Counter Erased => field ??= counters.Of($"massif_listener_erased_messages_total{{listener=\"{options.Name}\"}}");

    private Counters.Counter Gaps { get; } = counters.Of($"massif_listener_gaps_total{{listener=\"{options.Name}\"}}");

    /// <summary>Returns the states for a list of inputs. Unchanged inputs keep theirs, to which their connections refer.</summary>
    public static InputState[] Of(IEnumerable<InputOptions> inputs, InputState[] old, Counters counters) =>
        [.. inputs.Select((one, i) => i < old.Length && ReferenceEquals(old[i].Options, one) ? old[i] : new(one, i, counters))];

    /// <summary>Counts a gap, and returns the text of its event.</summary>
    public string TakeGap(in EdgeInput gap)
    {
        if (gap.Subject == EventActions.Loss.Text) Gaps.Add();
        var kind = options is CollectorOptions ? "collector" : "listener";
        return $"{kind} {options.Name}: {Encoding.UTF8.GetString(gap.Bytes.Span)}";
    }

    /// <summary>Counts an event.</summary>
    /// <param name="isCut">Whether its message was too long.</param>
    public void Count(bool isCut)
    {
        Events.Add();
        if (isCut) Truncated.Add();
    }

    /// <summary>Returns what may become of a message, and counts the rest as discarded.</summary>
    public ReadOnlySpan<byte> Limit(in EdgeInput input, out bool isCut)
    {
        var message = input.Bytes.Span;
        var most = options.Messages.BytesMax;
        isCut = message.Length > most;
        if (isCut) Discarded.Add(message.Length - most + (input.Known?.LeftOutBytes ?? 0));
        return isCut ? message[..most] : message;
    }

    /// <summary>Returns the values for a message that came alone. Those of the last sender are known.</summary>
    /// <param name="peer">The sender; null if the message does not come from a network.</param>
    public ReceiveContext ContextOfMessage(IPEndPoint? peer)
    {
        if (_last is { } last && ReferenceEquals(last.Peer, peer)) return last.Context;
        var context = ContextOf(peer);
        _last = (peer, context);
        return context;
    }

    /// <summary>Returns the values that all messages of one sender have in common.</summary>
    /// <param name="peer">The sender; null if its messages do not come from a network.</param>
    /// <param name="subject">The subject of its TLS certificate; null if it has shown none.</param>
    public ReceiveContext ContextOf(IPEndPoint? peer, string? subject = null) => new()
    {
        DefaultOffsetMinutes = (short)options.Messages.DefaultTimezoneMinutes,
        Zones = options.Messages.Zones,
        IsZoneAssumed = options.Messages.IsZoneAssumed,
        IsOfService = options is CollectorOptions,
        Forbidden = options.Messages.Forbidden,
        PeerAddress = AddressOf(peer),
        PeerPort = (ushort)(peer?.Port ?? 0),
        PeerSubject = subject is null ? default : Encoding.UTF8.GetBytes(subject[..Math.Min(subject.Length, SubjectCharactersMax)]),
        Transport = options.Transport,
        Replay = options.Messages.Mode == InputMode.Replay,
    };

    /// <summary>Converts the address of a sender; null if there is none.</summary>
    public static IpAddress? AddressOf(IPEndPoint? peer)
    {
        if (peer is null) return null;
        Span<byte> bytes = stackalloc byte[16];
        return peer.Address.MapToIPv6().TryWriteBytes(bytes, out _) && IpAddress.TryRead(bytes, out var address) ? address : null;
    }
}
