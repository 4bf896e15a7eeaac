using System.Buffers.Binary;
using System.Security.Cryptography;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>
/// What the replicas have said about alarms. A client that asks again and again with the same memory gets only what is new. For one
/// question at a time.
/// </summary>
/// <remarks>
/// A question costs as much as there is new in it, however many alarms there are. Of an alarm about which all replicas say the same, only
/// the id is kept; of the others also a digest of what each replica says. Correct replicas drop old alarms in the same order. So they are
/// only asked which ones they have dropped since, and f + 1 must say the same.
/// </remarks>
public sealed class AlarmMemory
{
    // Limits the memory for what a faulty replica invents.
    private const int InventionsMax = 100_000;
    private const int IdCharactersMax = 32;
    private const int GoneMax = 65_536; // As many as replicas remember.

    private readonly Dictionary<string, Opinions> _alarms = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Opinions> _open = new(StringComparer.Ordinal); // Those about which not all replicas say the same.
    private readonly Dictionary<long, string> _confirmed = []; // By ordinal.
    private readonly SortedSet<long> _gone = []; // Ordinals of dropped alarms that a slow replica may still tell.
    private readonly HashSet<string> _earlier = new(StringComparer.Ordinal); // What was confirmed before everything was read again.
    private readonly List<AlarmInfo> _new = []; // Since the last answer.
    private readonly Lock _gate = new();
    private Told[] _told = [];
    private Votes _votes;
    private long? _dropped; // How many dropped alarms are known. The first answer says where to begin.

    /// <summary>Begins a question.</summary>
    internal void Begin(ClientOptions options)
    {
        _votes = options.Votes;
        if (_told.Length != options.Replicas.Count) _told = [.. options.Replicas.Select(_ => new Told())];
        foreach (var told in _told) (told.Gone, told.DroppedFirst, told.IsOther) = ([], null, false);
    }

    /// <summary>Returns what to ask a replica next.</summary>
    internal AlarmsRequest RequestFor(int replica, int limit) => new(_told[replica].Last, limit, _dropped, Moves: 1);

    /// <summary>Takes a page of the list of one replica. Thread-safe.</summary>
    /// <returns>What is wrong with the page; null if nothing is.</returns>
    /// <exception cref="FormatException">An item is not an alarm.</exception>
    internal string? Take(int replica, AlarmsResponse page, out bool isLast)
    {
        var (next, told) = (page.Next, _told[replica]);
        told.Dropped = page.Dropped;
        told.DroppedFirst ??= told.Dropped;
        isLast = next == told.Last;
        if (page.Gone is { } gone) told.Gone = [.. gone.Take(GoneMax)];
        else if (isLast && told.Dropped > _dropped) told.IsOther = true;
        if (next < told.Last)
        {
            (told.IsOther, told.Last) = (true, 0); // Its list has become shorter: read it again.
            return null;
        }

        if (told.Dropped < _dropped)
        {
            // It is behind, and may tell what is known to be dropped: nothing would say so again. Ask it later.
            isLast = true;
            return null;
        }

        lock (_gate)
        {
            foreach (var item in page.Alarms) Take(replica, item);
            if (told.Inventions > InventionsMax) return "too many alarms in the response";
        }

        told.Last = next;
        return null;
    }

    /// <summary>Ends a question, and returns what is new.</summary>
    /// <param name="options">The replicas.</param>
    /// <param name="errors">Why a replica did not answer; null for those that did.</param>
    internal AlarmList End(ClientOptions options, IReadOnlyList<string?> errors)
    {
        Told[] answered = [.. _told.Where((_, i) => errors[i] is null)];
        var isOther = answered.Count(one => one.IsOther) >= _votes.OneCorrect;
        if (isOther) BeginAgain();
        var isAnswered = answered.Length >= _votes.OneCorrect && !isOther;
        var dropped = isAnswered ? _votes.Highest(answered.Select(one => one.Dropped)) : 0;
        var gone = isAnswered ? Forget(answered, dropped) : [];
        var unconfirmed = new SortedDictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);
        foreach (var (id, opinions) in _open.Where(one => !one.Value.IsConfirmed))
            unconfirmed.Add(id, [.. options.Replicas.Where((_, i) => opinions.Of[i] != 0).Select(one => one.Id)]);
        AlarmInfo[] alarms =
        [
            .. _new.GroupBy(alarm => alarm.Id).Select(Latest)
                .OrderBy(alarm => alarm.Last, StringComparer.Ordinal).ThenBy(alarm => alarm.Id, StringComparer.Ordinal),
        ];
        ReplicaStatus[] replicas = [.. options.Replicas.Select((replica, i) => Judge(replica.Id, i, errors[i]))];
        if (isAnswered) _new.Clear();
        return new(alarms, unconfirmed, replicas, isAnswered, dropped) { Gone = gone };
    }

    /// <summary>Returns the latest of several revisions, with the events of all.</summary>
    private static AlarmInfo Latest(IEnumerable<AlarmInfo> revisions)
    {
        AlarmInfo[] all = [.. revisions.OrderBy(alarm => (alarm.Revision, -alarm.Moves)).DistinctBy(alarm => alarm.Revision)];
        return all.Length == 1 ? all[0] : all[^1] with
        {
            Events = [.. all.SelectMany(alarm => alarm.Events).Distinct()],
            EventsOmitted = int.CreateSaturating(all.Sum(alarm => (long)alarm.EventsOmitted)),
        };
    }

    private void Take(int replica, ListedAlarm item)
    {
        var (ordinal, alarm) = item;
        var parsed = ApiJson.TryRead<RevisionName>(alarm.Utf8.Span);
        if (parsed is not { Id: { Length: <= IdCharactersMax } name, Revision: >= 1 and var revision })
            throw new FormatException("This is not an alarm."); // Only a liar sends it.
        var id = AlarmInfo.NameOf(name, revision, parsed.Moves);
        if (!_alarms.TryGetValue(id, out var opinions))
        {
            _alarms.Add(id, opinions = new(_told.Length, replica, ordinal));
            _open.Add(id, opinions);
            _told[replica].Inventions++;
        }

        if (opinions.Of.Length == 0 || opinions.Of[replica] != 0) return;
        var said = DigestOf([.. BitConverter.GetBytes(ordinal), .. alarm.Utf8.Span]);
        opinions.Of[replica] = said;
        if (!opinions.IsConfirmed && opinions.Of.AsSpan().Count(said) >= _votes.OneCorrect) Confirm(id, ordinal, said, alarm.ToString());
        if (!opinions.IsConfirmed || opinions.Of.AsSpan().Count(opinions.Agreed) < _told.Length) return;
        opinions.Of = [];
        _open.Remove(id);
    }

    private void Confirm(string id, long ordinal, UInt128 said, string json)
    {
        var opinions = _alarms[id];
        opinions.Agreed = said;
        _told[opinions.First].Inventions--;
        _confirmed[ordinal] = id;
        _new.Add(AlarmInfo.Parse(json));
    }

    /// <summary>Forgets what the replicas have dropped. Returns the revisions that an earlier answer had.</summary>
    private HashSet<string> Forget(Told[] answered, long dropped)
    {
        if (_dropped is null)
        {
            // A correct replica has come so far, and at most f are behind it if all have answered.
            long[] begun = [.. answered.Select(one => one.DroppedFirst ?? 0)];
            _dropped = Math.Min(_votes.Lowest(begun), _votes.Highest(begun));
            for (var i = 0; i < _told.Length; i++)
                if (_told[i].DroppedFirst < _dropped) Discard(i);
        }

        for (var i = 0; AgreedGone(answered, i) is { } ordinal; i++)
        {
            _gone.Add(ordinal);
            _dropped++;
        }

        var gone = new HashSet<string>(_earlier, StringComparer.Ordinal);
        gone.ExceptWith(_earlier.Where(id => _alarms.GetValueOrDefault(id)?.IsConfirmed == true));
        _earlier.Clear();
        foreach (var ordinal in _gone)
        {
            if (!_confirmed.Remove(ordinal, out var id)) continue;
            gone.Add(id);
            _alarms.Remove(id);
            _open.Remove(id);
        }

        var allPassed = _told.Min(one => one.Last);
        while (_gone.Count > 0 && (_gone.Min <= allPassed || _gone.Count > GoneMax)) _gone.Remove(_gone.Min);
        if (dropped > 0) ForgetInventions();
        _new.RemoveAll(alarm => gone.Remove(alarm.RevisionId));
        return gone;
    }

    /// <summary>Forgets what a replica has told, because it is behind the others. It is asked for it again.</summary>
    private void Discard(int replica)
    {
        _told[replica].Last = 0;
        foreach (var (id, opinions) in _open.ToList())
        {
            opinions.Of[replica] = 0;
            if (opinions.IsConfirmed)
            {
                if (opinions.Of.AsSpan().Count(opinions.Agreed) >= _votes.OneCorrect) continue;
                _confirmed.Remove(_confirmed.First(one => one.Value == id).Key);
                _new.RemoveAll(alarm => alarm.RevisionId == id);
                opinions.Agreed = 0;
                _told[opinions.First].Inventions++;
            }

            if (!opinions.Of.AsSpan().ContainsAnyExcept(UInt128.Zero)) Remove(id, opinions);
        }
    }

    /// <summary>Returns which alarm f + 1 replicas dropped next; null if they do not say the same yet.</summary>
    private long? AgreedGone(Told[] answered, int index)
    {
        long[] said = [.. answered.Where(one => one.Gone.Length > index).Select(one => one.Gone[index])];
        foreach (var ordinal in said)
            if (said.AsSpan().Count(ordinal) >= _votes.OneCorrect) return ordinal;
        return null;
    }

    // If 2f + 1 replicas have passed an alarm, and at most f have told it, a correct one has dropped it, or it is false.
    private void ForgetInventions()
    {
        var passed = _votes.ReachedByCorrect(_told.Select(one => one.Last));
        foreach (var (id, opinions) in _open.Where(one => !one.Value.IsConfirmed && one.Value.Ordinal <= passed).ToList())
            Remove(id, opinions);
    }

    private void Remove(string id, Opinions unconfirmed)
    {
        _told[unconfirmed.First].Inventions--;
        _alarms.Remove(id);
        _open.Remove(id);
    }

    /// <summary>
    /// Forgets everything, because the replicas do not remember any more what they have dropped since, or the domain was restarted with an
    /// earlier state. The next question reads it again.
    /// </summary>
    private void BeginAgain()
    {
        _earlier.UnionWith(_confirmed.Values);
        _alarms.Clear();
        _open.Clear();
        _confirmed.Clear();
        _gone.Clear();
        _new.Clear();
        _dropped = null;
        _told = [.. _told.Select(_ => new Told())];
    }

    private ReplicaStatus Judge(string id, int replica, string? error)
    {
        if (error is not null) return new(id, ReplicaState.Silent, error, null);
        var missing = 0;
        foreach (var (alarm, opinions) in _open)
        {
            if (!opinions.IsConfirmed) continue;
            if (opinions.Of[replica] == 0) missing++;
            else if (opinions.Of[replica] != opinions.Agreed)
                return new(id, ReplicaState.Differs, $"reports alarm {alarm} differently", null);
        }

        return missing > 0 && _told[replica].Dropped == 0
            ? new(id, ReplicaState.Behind, $"is missing {missing} of the alarms", null)
            : new(id, ReplicaState.Agrees, null, null);
    }

    private static UInt128 DigestOf(ReadOnlySpan<byte> text)
    {
        Span<byte> digest = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(text, digest);
        return BinaryPrimitives.ReadUInt128LittleEndian(digest);
    }

    /// <summary>What each replica says about one alarm, as a digest; 0 for nothing.</summary>
    private sealed class Opinions(int replicas, int first, long ordinal)
    {
        /// <summary>Gets the replica that told it first.</summary>
        public int First => first;

        /// <summary>Gets or sets the digests; empty when all replicas say the same.</summary>
        public UInt128[] Of { get; set; } = new UInt128[replicas];

        public long Ordinal => ordinal;

        public UInt128 Agreed { get; set; }

        public bool IsConfirmed => Agreed != 0;
    }

    /// <summary>How far the list of one replica was read.</summary>
    private sealed class Told
    {
        public long Last { get; set; }

        public long Dropped { get; set; }

        /// <summary>Gets or sets what <see cref="Dropped"/> was at the beginning of this question; null before.</summary>
        public long? DroppedFirst { get; set; }

        /// <summary>Gets or sets the ordinals of the alarms that it dropped after those that are known.</summary>
        public long[] Gone { get; set; } = [];

        /// <summary>Gets or sets whether it cannot say what has changed since the last question.</summary>
        public bool IsOther { get; set; }

        /// <summary>Gets or sets how many alarms it was the first to tell that are not confirmed.</summary>
        public int Inventions { get; set; }
    }

    /// <summary>The part of an <see cref="AlarmRecord"/> that is needed before the vote.</summary>
    private sealed record RevisionName(string Id, int Revision, int Moves = 0);
}
