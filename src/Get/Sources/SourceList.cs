using System.Diagnostics;
using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Sources;

/// <summary>The sources of an edge. Each is added when its first line arrives, and removed when it has been idle for long.</summary>
/// <remarks>
/// A pure rule: all times are arguments. <c>now</c> is monotonic time, <c>trusted</c> the trusted time of the edge, both in nanoseconds.
/// At the limit the sender with the most sources loses one, so that a sender who invents names removes its own. Sources that have a rhythm
/// keep nine tenths of the places, so that a flood from invented addresses cannot remove them. Not thread-safe.
/// </remarks>
public sealed class SourceList
{
    /// <summary>Most sources.</summary>
    public const int SourcesMax = 10_000;

    /// <summary>Most memory of a source in bytes, with its name, its sender, its samples and a clock.</summary>
    public const int SourceBytes = 1_536 + Source.SampleBytesMax + SourceClocks.ClockBytes;

    /// <summary>A source that has been idle for so long is removed: 7 days.</summary>
    public const long IdleMax = 7 * SourceRhythm.LimitMax;

    /// <summary>Most reports of one kind at once. The last one counts the others.</summary>
    public const int ReportsMax = 10;

    private const long Second = 1_000_000_000;

    private readonly int _limit;
    private InputActivity[] _inputs;
    private readonly Dictionary<ulong, Source> _byHash = [];
    private readonly SourceGroup _new = new();
    private readonly SourceGroup _known = new(); // Those with a rhythm.
    private readonly List<SourceChange> _back = [];
    private Source? _last; // Lines of one source often follow each other.

    /// <summary>Creates a list.</summary>
    /// <param name="inputs">The names of the inputs, and whether their lines are of now.</param>
    /// <param name="limit">Most sources.</param>
    public SourceList(IEnumerable<(string Name, bool IsLive)> inputs, int limit = SourcesMax)
    {
        (_limit, Clocks) = (limit, new(limit));
        _inputs = [.. inputs.Select(input => new InputActivity(input.Name, input.IsLive))];
    }

    /// <summary>Gets the clocks of their hosts.</summary>
    public SourceClocks Clocks { get; }

    /// <summary>Gets how many there are.</summary>
    public int Count => _byHash.Count;

    /// <summary>Gets how many were removed to make room.</summary>
    public long Replaced { get; private set; }

    /// <summary>Gets how many are silent.</summary>
    public int Silent => All.Count(source => source.IsSilent);

    /// <summary>Gets all sources.</summary>
    public IEnumerable<Source> All => _known.All.Concat(_new.All);

    /// <summary>Adds the input with the next number, or sets whether an existing one is expected to send.</summary>
    public void SetInput(int number, string name, bool isLive)
    {
        if (number == _inputs.Length) _inputs = [.. _inputs, new(name, isLive)];
        _inputs[number].IsLive = isLive;
    }

    /// <summary>Returns the name of an input.</summary>
    public string InputName(int number) => _inputs[number].Name;

    /// <summary>Adds a line to its source, and returns the source.</summary>
    /// <param name="key">The name of the source.</param>
    /// <param name="dataset">The dataset of the parser that understood the line; null if none did.</param>
    /// <param name="now">Monotonic time.</param>
    /// <param name="trusted">Trusted time.</param>
    public Source Add(in SourceKey key, EventWord? dataset, long now, long trusted)
    {
        var input = _inputs[key.Input];
        if (now >= input.NextHearing) Hear(input, now, trusted);
        var hash = key.Hash();
        var source = _last?.Hash == hash ? _last : _last = Find(key, hash, now, trusted);
        if (source.Clock != input.Clock) Touch(source, now, trusted);
        source.Add(dataset);
        return source;
    }

    /// <summary>Returns who fell silent or speaks again since the last call, and removes idle sources. Call it every few seconds.</summary>
    public IReadOnlyList<SourceChange> Check(long now, long trusted)
    {
        var silent = new List<SourceChange>();
        foreach (var input in _inputs.Where(input => input.IsLive && !input.WasReported))
        {
            if (input.HeardAt is not { } heard || input.Rhythm.Limit is not { } limit || now - heard <= limit) continue;
            input.WasReported = true;
            silent.Add(ChangeOf(input, isBack: false, now, trusted));
        }

        foreach (var source in _known.All)
        {
            var silence = source.Input.Clock - source.Clock;
            if (source.WasReported || !source.Input.IsLive || source.Rhythm.Limit is not { } limit || silence <= limit) continue;
            source.WasReported = true;
            silent.Add(ChangeOf(source, isBack: false, trusted));
        }

        foreach (var idle in All.Where(source => trusted - source.LastSeen > IdleMax).ToList()) Remove(idle);
        Clocks.RemoveIdle(trusted - IdleMax);
        IReadOnlyList<SourceChange> changes = [.. Together(silent), .. Together(_back)];
        _back.Clear();
        return changes;
    }

    /// <summary>Leaves out a time in which the edge accepted nothing: it was no silence of the sources.</summary>
    public void Skip(long nanoseconds)
    {
        foreach (var input in _inputs) input.HeardAt += nanoseconds;
    }

    /// <summary>Forgets what kind the sources with these datasets are, because parsers have changed.</summary>
    public void ForgetDatasets(IReadOnlySet<string> datasets)
    {
        foreach (var source in All.Where(source => datasets.Contains(source.Dataset.Text))) source.ForgetDataset();
    }

    /// <summary>Removes the names of the sources that have not spoken since a trusted time. Their next line names them again.</summary>
    /// <remarks>They keep their rhythm, so their silence is still reported. Only this process can match their hash to a name.</remarks>
    public void RemoveNames(long since)
    {
        _last = null;
        Clocks.RemoveIdle(since);
        foreach (var source in All.Where(source => source.LastSeen <= since).ToList())
            Rename(source, new(source.Name.Input, default, "(name removed by an erasure)"u8, [], []), isUnnamed: true);
    }

    /// <summary>Returns what the next run of the edge has to know: inputs and sources with a rhythm.</summary>
    public SavedSources Save(long now) => new(
        [.. _inputs.Select(input => new SavedInput(
            input.Name, input.HeardAt is { } heard ? now - heard : null, input.LastSeen, input.Rhythm, input.WasReported))],
        [.. _known.All.Where(source => !source.IsUnnamed).Select(source => SavedSource.Of(source))])
    {
        Zones = [.. Clocks.Zones.Select(zone => SavedZone.Of(InputName(zone.Host.Input), zone.Host.Key, zone.Minutes, zone.LastSeen))],
    };

    /// <summary>Continues where the last run ended. The time between was no silence of the sources.</summary>
    /// <remarks>Inputs that no longer exist are left out with their sources.</remarks>
    public void Restore(SavedSources saved, long now)
    {
        foreach (var one in saved.Inputs)
        {
            if (Array.Find(_inputs, input => input.Name == one.Name) is not { } input) continue;
            input.HeardAt = now - one.Pause;
            (input.LastSeen, input.Rhythm, input.WasReported) = (one.LastSeen, one.Rhythm, one.WasReported);
        }

        foreach (var zone in saved.Zones)
        {
            if (Array.FindIndex(_inputs, input => input.Name == zone.Input) is >= 0 and var number)
                Clocks.Restore(zone.KeyOf(number), zone.Minutes, zone.LastSeen);
        }

        foreach (var one in saved.Sources)
        {
            var number = Array.FindIndex(_inputs, input => input.Name == one.Input);
            if (number < 0 || Count == _limit) continue;
            var hash = one.KeyOf(number).Hash();
            if (_byHash.ContainsKey(hash)) continue;
            var source = New(one.KeyOf(number), hash, _inputs[number], now, one.LastSeen);
            (source.Rhythm, source.WasReported, source.Pause) = (one.Rhythm, one.WasReported, one.Pause);
            source.Clock -= one.Silence;
            source.Restore(one);
            _known.Put(source);
        }
    }

    private static Source Rename(Source source, in SourceKey key, bool isUnnamed)
    {
        var group = source.Group!;
        group.Remove(source); // Its place depends on its address.
        (source.Name, source.IsUnnamed) = (new(key), isUnnamed);
        group.Put(source);
        return source;
    }

    /// <summary>Makes one report of those of a host, and of those above the limit.</summary>
    private static SourceChange[] Together(List<SourceChange> changes)
    {
        SourceChange[] hosts =
        [
            .. changes.Where(change => change.Source is null), // A whole input.
            .. changes.Where(change => change.Source is not null)
                .GroupBy(change => change.Source!.Name.OfHost())
                .Select(host => host.First() with { Others = host.Count() - 1 }),
        ];
        if (hosts.Length <= ReportsMax) return hosts;
        var rest = hosts.Skip(ReportsMax).Sum(host => host.Others + 1);
        return [.. hosts.Take(ReportsMax - 1), hosts[ReportsMax - 1] with { Others = hosts[ReportsMax - 1].Others + rest }];
    }

    // Trusted time also counts the time in which the edge was off, and may have been set back. The other clock is never set.
    private static SourceChange ChangeOf(Source source, bool isBack, long trusted) =>
        new(isBack, source.InputName, source, 0, Math.Max(trusted - source.LastSeen, source.Input.Clock - source.Clock), source.Pause);

    private void Hear(InputActivity input, long now, long trusted)
    {
        if (input.WasReported) _back.Add(ChangeOf(input, isBack: true, now, trusted));
        input.Hear(now, trusted);
        input.NextHearing = now + Second;
    }

    /// <summary>An input with one source is silent because this source is.</summary>
    private SourceChange ChangeOf(InputActivity input, bool isBack, long now, long trusted)
    {
        var only = input.Sources == 1 ? All.First(source => source.Input == input) : null;
        var silence = Math.Max(trusted - input.LastSeen, now - (input.HeardAt ?? now));
        return new(isBack, input.Name, only, only is null ? input.Sources : 0, silence, input.Rhythm.Pause);
    }

    private Source New(in SourceKey key, ulong hash, InputActivity input, long now, long lastSeen)
    {
        var source = new Source(new(key), hash, input, now) { LastSeen = lastSeen };
        _byHash.Add(hash, source);
        _new.Put(source);
        input.Sources++;
        return source;
    }

    private void Touch(Source source, long now, long trusted)
    {
        var input = source.Input;
        if (source.WasReported) _back.Add(ChangeOf(source, isBack: true, trusted));
        else source.Pause = Math.Max(source.Pause, input.Time - source.Time);
        source.Rhythm = source.Rhythm.After(input.Clock - source.Clock, source.WasReported);
        (source.Clock, source.Time, source.LastSeen, source.WasReported) = (input.Clock, input.Time, trusted, false);
        source.CountRate(now);
        (source.Rhythm.Limit is null ? _new : _known).Put(source);
    }

    private void MakeRoom()
    {
        var from = _new.Count > _limit / 10 || _known.Count == 0 ? _new : _known;
        Remove(from.Spare);
        Replaced++;
    }

    private Source Find(in SourceKey key, ulong hash, long now, long trusted)
    {
        if (_byHash.TryGetValue(hash, out var source)) return source.IsUnnamed ? Rename(source, key, isUnnamed: false) : source;
        if (Count == _limit) MakeRoom();
        return New(key, hash, _inputs[key.Input], now, trusted);
    }

    private void Remove(Source source)
    {
        _last = null;
        source.Group!.Remove(source);
        var removed = _byHash.Remove(source.Hash);
        Debug.Assert(removed, "Every source is in both.");
        source.Input.Sources--;
    }
}
