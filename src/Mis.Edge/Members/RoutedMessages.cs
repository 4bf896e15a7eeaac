using Massif.Events;
using Massif.Hosting.Members;
using Massif.Mis.Edge.AccessPoints;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Members;

/// <summary>The messages that members are parsing, in bundles and in the order of their arrival. Only the host's thread uses it.</summary>
/// <remarks>
/// The edge keeps each bundle until it has passed on its events, and parses the bundle itself if the reply is late or invalid. The host
/// blocks only if all bundles are in flight, or if it needs all events at once.
/// </remarks>
internal sealed class RoutedMessages
{
    /// <summary>Most bundles in flight, and therefore most processors of members that work at a time.</summary>
    public const int BundlesMax = 32;

    /// <summary>Fewer messages cost the edge less than the request for them.</summary>
    public const int MessagesMin = 16;

    /// <summary>How long the oldest bundle may hold up the others.</summary>
    public const int WaitMilliseconds = 250;

    /// <summary>How long members are not used after such a wait. The cluster needs time to detect an unreachable member.</summary>
    public const int PauseMilliseconds = 1_000;

    /// <summary>Most memory in bytes: each bundle with its request and its reply, and the events of one.</summary>
    public const long MemoryBytes = (BundlesMax * ((2L * MessageBundle.MemoryBytes) + BatchBuilder.BytesMax)) + EventBytesMax;

    private const int EventBytesMax = 2 * BatchBuilder.BytesMax; // The events of a batch share their headers, and these do not.
    private const int CollectMilliseconds = 5; // How long a busy edge collects messages for a bundle that is not full.
    private const int PollMilliseconds = 1;

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(3); // It includes the time in the queue of a member.

    private readonly IMembers _members;
    private readonly Counters _counters;
    private readonly Action<MessageBundle> _pass;
    private readonly Queue<(MessageBundle Bundle, Task<MemberReply>? Reply)> _closed = [];
    private readonly Stack<MessageBundle> _free = [];
    private readonly ParseRequest _request = new();
    private readonly ParseReply _reply = new();
    private ParserSet _parsers;
    private bool _isConfigured;
    private EncodedEvents? _events;
    private MessageBundle? _open;
    private long _passed; // The number of bundles so far, which is also the number of the oldest one.
    private int _arrived; // Messages in the current interval.
    private Instant _intervalEnd = new(long.MinValue);
    private bool _isBusy;
    private bool _isDue; // Whether the open bundle waits for no more messages.
    private bool _waits; // Whether replies are still worth waiting for.
    private Instant? _waitingSince;
    private Instant? _pausedUntil;
    private Instant _lastTurn;

    /// <summary>Creates an empty one, which is not used before the end of a turn.</summary>
    /// <param name="members">The members.</param>
    /// <param name="parsers">The parsers of the edge.</param>
    /// <param name="counters">The counters of the edge.</param>
    /// <param name="pass">Passes on the events of the oldest bundle, and makes those that it does not have.</param>
    public RoutedMessages(IMembers members, ParserSet parsers, Counters counters, Action<MessageBundle> pass) =>
        (_members, _parsers, _counters, _pass) = (members, parsers, counters, pass);

    /// <summary>Gets whether the edge lists any member.</summary>
    public bool HasMembers => !_members.Listed.IsEmpty;

    /// <summary>Gets whether the messages of this turn go to members. It changes only while no message waits.</summary>
    public bool IsUsed { get; private set; }

    /// <summary>Gets whether no message waits.</summary>
    public bool IsEmpty => _open is null && _closed.Count == 0;

    /// <summary>Gets why the members cannot be given the parsers; null if they can.</summary>
    public string? Warning { get; private set; }

    /// <summary>Gets when the next turn is due; null if no message waits.</summary>
    public Instant? NextDeadline => _closed.Count > 0 ? _lastTurn.PlusMilliseconds(PollMilliseconds) : _open is null ? null : _intervalEnd;

    /// <summary>Gets when the oldest waiting message arrived; null if there is none.</summary>
    public (Instant Arrived, TrustedTime Trusted)? Oldest
    {
        get
        {
            if ((_closed.TryPeek(out var oldest) ? oldest.Bundle : _open) is not { } bundle) return null;
            ref readonly var receipt = ref bundle.ReceiptOf(bundle[0]);
            return (receipt.Now.Now, receipt.Context.Trusted);
        }
    }

    /// <summary>Adds a copy of a message. False if it is too large; then nothing waits any more, and the host makes its event.</summary>
    /// <param name="message">The message.</param>
    /// <param name="flags">The flags that its event gets.</param>
    /// <param name="isCut">Whether the input has cut it.</param>
    /// <param name="receipt">How it arrived.</param>
    /// <param name="isSameReceipt">Whether the call before had this receipt too.</param>
    public bool TryAdd(ReadOnlySpan<byte> message, EventFlags flags, bool isCut, in Receipt receipt, bool isSameReceipt)
    {
        var factBytes = receipt.Context.Known?.EstimateBytes() ?? 0;
        if (message.Length > MessageBundle.TextBytesMax || factBytes > MessageBundle.FactBytesMax)
        {
            PassAll();
            return false;
        }

        if (_open?.HasRoomFor(message.Length, factBytes) == false) Close();
        var bundle = _open ??= Open();
        if (!isSameReceipt || bundle.Count == 0) bundle.Add(receipt, factBytes);
        bundle.Add(message, flags, isCut);
        _arrived++;
        if (bundle.Count == MessageBundle.MessagesMax) Close();
        return true;
    }

    /// <summary>Notes that a sender waits for the messages so far, and returns a number for <see cref="HasPassed"/>.</summary>
    public long Await()
    {
        _isDue = _open is not null;
        return _passed + _closed.Count + (_open is null ? 0 : 1);
    }

    /// <summary>Returns whether the messages before an <see cref="Await"/> have been passed on.</summary>
    public bool HasPassed(long bundles) => _passed >= bundles;

    /// <summary>Passes on the bundles that have their reply, sends the open one if it is due, and decides about the next turn.</summary>
    public void EndTurn(Instant now)
    {
        if (!_isConfigured && HasMembers) Configure();
        if (IsUsed) Advance(now);
        if (IsUsed && !_waits) _pausedUntil = now.PlusMilliseconds(PauseMilliseconds);
        _waits = _isConfigured && Warning is null && !(now < _pausedUntil) && _members.CanRoute;
        if (!_waits) PassAll();
        IsUsed = _waits;
    }

    /// <summary>Passes all messages on, and waits for the replies that are missing.</summary>
    public void PassAll()
    {
        while (_closed.Count > 0) PassOldest();
        if (_open is not { } last) return;
        (_open, _isDue) = (null, false);
        Pass(last);
    }

    /// <summary>Gives the members other parsers. Call it while no message waits.</summary>
    public void ChangeParsers(ParserSet parsers)
    {
        Invariant.Holds(IsEmpty);
        (_parsers, _isConfigured, IsUsed, Warning) = (parsers, false, false, null);
    }

    private void Configure()
    {
        _isConfigured = true;
        var setup = ParserSetup.Write(_parsers);
        if (setup.Length <= IMembers.MessageBytesMax) _members.Configure(setup);
        else Warning = $"members are not used: the compressed parser files exceed {IMembers.MessageBytesMax / 1024 / 1024} MiB";
    }

    private void Advance(Instant now)
    {
        _lastTurn = now;
        var isIntervalOver = now >= _intervalEnd;
        if (isIntervalOver)
        {
            _isBusy = _arrived >= MessagesMin && now < _intervalEnd.PlusMilliseconds(CollectMilliseconds);
            (_arrived, _intervalEnd) = (0, now.PlusMilliseconds(CollectMilliseconds));
        }

        _isDue = _open is not null && (_isDue || isIntervalOver || !_isBusy);
        if (_isDue && _open!.Count >= MessagesMin) Close();
        while (_closed.TryPeek(out var oldest) && oldest.Reply?.IsCompleted != false) PassOldest();
        if (_closed.Count > 0) _waits &= now < (_waitingSince ??= now).PlusMilliseconds(WaitMilliseconds);
        else if (_isDue) PassAll();
    }

    private MessageBundle Open()
    {
        if (_closed.Count == BundlesMax) PassOldest();
        if (!_free.TryPop(out var bundle)) bundle = new(_events ??= new(MessageBundle.MessagesMax, EventBytesMax));
        bundle.Begin(_parsers.Translator);
        return bundle;
    }

    private void Close()
    {
        var bundle = _open!;
        (_open, _isDue) = (null, false);
        _closed.Enqueue((bundle, _waits ? _members.RouteAsync(_request.Write(_passed + _closed.Count, bundle), RequestTimeout) : null));
    }

    private void PassOldest()
    {
        var (bundle, reply) = _closed.Dequeue();
        _waitingSince = null;
        if (reply is not null && TakeReply(bundle, reply) is { } reason)
            _counters.Of($"massif_member_failed_bundles_total{{reason=\"{reason}\"}}").Add();
        Pass(bundle);
    }

    /// <summary>Gives a bundle the events of its reply. Returns why there are none, or null.</summary>
    private string? TakeReply(MessageBundle bundle, Task<MemberReply> reply)
    {
        if (_waits && !reply.IsCompleted) _waits = Task.WaitAny([reply], WaitMilliseconds) == 0;
        if (!reply.IsCompleted) return "no_reply";
        if (!reply.IsCompletedSuccessfully || reply.Result.Error is not null) return "error";
        _events!.Clear();
        if (_reply.Read(reply.Result.Body.Span, _passed, bundle) is not { } events) return "invalid_reply";
        _counters.Of("massif_member_parsed_events_total").Add(events);
        return null;
    }

    private void Pass(MessageBundle bundle)
    {
        _pass(bundle);
        _passed++;
        bundle.IsAtHost = false;
        bundle.Clear();
        _free.Push(bundle);
    }
}
