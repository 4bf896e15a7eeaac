using Massif.Broker.Queues;
using Massif.Contracts;
using Massif.Query;

namespace Massif.Broker.Sessions;

/// <summary>The subscriptions of a session. A message matches only while the current table gives the client the right to it (B5).</summary>
internal sealed class SubscriptionSet(BrokerContext context, string client, string clientId)
{
    /// <summary>Results of <see cref="Match"/> that are no QoS. A condition cannot be evaluated for a crash-tolerant message.</summary>
    public const int NoMatch = -2, Undecidable = -1;

    /// <summary>The most subscriptions that are compared with a name one by one.</summary>
    public const int ScannedMax = 1024;

    private readonly Dictionary<string, Subscription> _byName = [];
    private readonly Dictionary<string, string?> _exclusions = [];
    private readonly Dictionary<int, Subscription[]> _candidates = []; // By the index of the topic.
    private bool[] _isIgnored = [];
    private TopicTable? _table;
    private bool? _coversCrashTopic;

    public IReadOnlyCollection<Subscription> All => _byName.Values;

    /// <summary>Gets those that are not plain.</summary>
    public Subscription[] Scanned
    {
        get;
        private set
        {
            field = value;
            WantsLosses = value.Any(one => one.Matches(Topic.Lost));
            Shared = [.. value.Where(one => one.Share.Length > 0)];
            Cost = PatternCost.Sum(value.Select(one => one.Where?.Cost ?? default));
        }
    } = [];

    /// <summary>Gets what its conditions cost together.</summary>
    public PatternCost Cost { get; private set; }

    public RetainedBacklog? Retained { get; set; }

    public bool HasIds { get; private set; }

    /// <summary>Gets those whose messages come from a group, and so never match here.</summary>
    public Subscription[] Shared { get; private set; } = [];

    /// <summary>Gets whether a subscription covers <c>$massif/lost</c>.</summary>
    public bool WantsLosses { get; private set; }

    public bool CoversCrashTopic
    {
        get
        {
            UseCurrentTable();
            return _coversCrashTopic ??= All.Except(Shared).SelectMany(one => one.TopicsIn(context.Table, client))
                .Any(topic => topic.Tolerate == TopicTolerance.Crash);
        }
    }

    public Subscription? Find(string name) => _byName.GetValueOrDefault(name);

    /// <summary>Adds or replaces a subscription.</summary>
    public void Put(Subscription added)
    {
        Remove(added.Name);
        (_byName[added.Name], _table, HasIds) = (added, null, HasIds || added.Id > 0);
        if (!added.IsPlain) Scanned = [.. Scanned, added];
    }

    public bool Remove(string name)
    {
        if (!_byName.Remove(name, out var old)) return false;
        if (!old.IsPlain) Scanned = Array.FindAll(Scanned, one => !ReferenceEquals(one, old));
        if (_byName.Capacity > 4 * Math.Max(_byName.Count, ScannedMax)) _byName.TrimExcess();
        _table = null;
        return true;
    }

    /// <summary>Removes some subscriptions, and returns whether there were any.</summary>
    public bool RemoveAll(Func<Subscription, bool> test) => All.Where(test).Select(one => one.Name).ToList().ConvertAll(Remove).Count > 0;

    /// <summary>Returns why a group does not serve this session at present; null if it does.</summary>
    public string? ExclusionFrom(Subscription shared)
    {
        UseCurrentTable();
        if (_exclusions.TryGetValue(shared.Name, out var known)) return known;
        if (_exclusions.Count > Shared.Length) _exclusions.Clear(); // It also has rejected filters.
        var hasAll = shared.TopicsIn(context.Table, client).Count() == shared.TopicsIn(context.Table, Session.Group).Count();
        return _exclusions[shared.Name] = hasAll ? null : $"{client} needs the right to every topic that {shared.Name} covers";
    }

    /// <summary>Returns the number of the first message from <paramref name="number"/> on that is not known to be irrelevant.</summary>
    public int SkipIgnored(Message[] messages, int number)
    {
        UseCurrentTable();
        while (number < messages.Length && (messages[number].Topic < 0 || _isIgnored[messages[number].Topic])) number++;
        return number;
    }

    /// <summary>Returns the QoS at which a message is delivered, and can list the subscriptions that it matches.</summary>
    public int Match(int lane, MessageBlock block, int number, ref int budget, List<Subscription>? matching = null)
    {
        ref readonly var message = ref block.Messages[number];
        var (route, qos) = (message.Route, NoMatch);
        var candidates = CandidatesFor(message.Topic, ref budget);
        budget -= 1 + candidates.Length;
        var plain = !_isIgnored[message.Topic] && All.Count > Scanned.Length ? Find(route.TopicName) : null;
        for (var i = 0; i < candidates.Length + (plain?.IsPlain == true ? 1 : 0); i++)
        {
            var one = i < candidates.Length ? candidates[i] : plain!;
            if (!one.Matches(route.TopicName) || (one.NoLocal && IsOwn(route))) continue;
            var isNew = block.End.IsAfter(block.IsDirect ? Place.AtTime(one.SinceDirect) : one.Since);
            if (!isNew && !(message.Retain && Retained!.IsOutdatedBy(block, one))) continue;
            if (one.Where is not null && block.IsDirect) qos = Math.Max(qos, Undecidable);
            if (one.Where is { } where && (block.IsDirect || !where.Holds(lane, block, number, ref budget))) continue;
            qos = Math.Max(qos, Math.Min(one.Qos, message.Qos));
            matching?.Add(one);
        }

        return qos;
    }

    public bool IsOwn(Route route) => route.Client == client && route.ClientId == clientId;

    public bool MayGet(int topic) => Subscription.MayGet(context.Table, topic, client);

    private Subscription[] CandidatesFor(int topic, ref int budget)
    {
        UseCurrentTable();
        if (_candidates.TryGetValue(topic, out var found)) return found;
        budget -= Math.Min(All.Count, ScannedMax);
        _isIgnored[topic] = !MayGet(topic) || (All.Count <= ScannedMax && !Covering(All, topic).Any());
        return _isIgnored[topic] ? [] : _candidates[topic] = [.. Covering(Scanned, topic)];
    }

    private IEnumerable<Subscription> Covering(IEnumerable<Subscription> some, int topic) =>
        some.Where(one => one.Share.Length == 0 && TopicFilter.Overlap(one.Filter, context.Table.Topics[topic].Name));

    private void UseCurrentTable()
    {
        if (_table == context.Table) return;
        (_table, _isIgnored) = (context.Table, new bool[context.Table.Topics.Count]);
        _candidates.Clear();
        _exclusions.Clear();
        _coversCrashTopic = null;
    }
}
