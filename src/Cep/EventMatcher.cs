using System.Collections.Immutable;
using System.Text;
using Massif.Events;

namespace Massif.Cep;

/// <summary>Finds the events of a batch that count for rules. It has no state that affects the result.</summary>
/// <remarks>
/// Most of the work of correlation is here: most events are excluded by their headers, and only the others are checked. Of a faulty edge,
/// an invalid event does not count, and the valid ones beside it do. For one thread at a time.
/// </remarks>
public sealed class EventMatcher
{
    private readonly RuleSet _rules;
    private readonly BatchUnpacker _unpacker = new();
    private readonly RuleIndex _index;
    private readonly TextNumbers _numbers = new();
    private readonly byte[][] _channels;
    private readonly HeaderRules?[] _rulesOfHeader = new HeaderRules?[BatchBuilder.EventsMax]; // For each header of the batch.

    /// <summary>Creates one.</summary>
    /// <param name="rules">The rules.</param>
    /// <param name="channels">The names of the channels that the domain has.</param>
    public EventMatcher(RuleSet rules, ImmutableArray<string> channels)
    {
        ArgumentNullException.ThrowIfNull(rules);
        (_rules, _index, _channels) = (rules, new(rules.Rules), [.. channels.Select(Encoding.UTF8.GetBytes)]);
    }

    /// <summary>Gets a callback that receives the index of a rule whenever an event matches it but lacks a key field.</summary>
    public Action<int>? OnMissingKey { get; init; }

    /// <summary>Finds the matches of a packed batch.</summary>
    /// <param name="payload">The batch as its edge packed it. One that is not right is as unreadable here as everywhere.</param>
    /// <param name="unpackedLength">Its length when it is unpacked, in bytes.</param>
    /// <param name="found">Gets them; what it had before is gone.</param>
    public void FindPacked(ReadOnlySpan<byte> payload, int unpackedLength, BatchMatches found) => Find(
        _rules.ReadsTexts ? _unpacker.Unpack(payload, unpackedLength) : _unpacker.UnpackStart(payload, unpackedLength),
        found);

    /// <summary>Finds the matches of a batch.</summary>
    /// <param name="payload">The batch unpacked; only its start, unless <see cref="RuleSet.ReadsTexts"/>.</param>
    /// <param name="found">Gets them; what it had before is gone.</param>
    public void Find(ReadOnlySpan<byte> payload, BatchMatches found)
    {
        ArgumentNullException.ThrowIfNull(found);
        found.Clear();
        if (!BatchReader.TryOpenStart(payload, out var batch)) return;
        found.IsReadable = true;
        var hasReplayed = false;
        for (var number = 0; number < batch.HeaderCount; number++)
        {
            var header = batch.Header(number);
            _rulesOfHeader[number] = _index.Of(header);
            hasReplayed |= (header.Flags & EventFlags.Replayed) != 0;
        }

        var listsReplayed = hasReplayed && _rules.HaveAbsence;
        var index = 0;
        for (var events = batch.GetEnumerator(); events.MoveNext(); index++)
        {
            if (_rulesOfHeader[events.HeaderNumber] is { } candidates) Find(events.Current, candidates, index, found);
            if (listsReplayed && (events.Current.Flags & EventFlags.Replayed) != 0) found.AddReplayed(EventTime.Of(events.Current));
        }

        found.Events = index;
        if (batch.HeaderCount > 0) found.Quality = batch.Header(batch.HeaderCount - 1).Quality;
    }

    private void Find(in EventView view, HeaderRules candidates, int index, BatchMatches found)
    {
        if (!view.IsValid) return;
        var rules = _index.Of(view, candidates);
        for (var rule = RuleIndex.Next(rules, 0); rule >= 0; rule = RuleIndex.Next(rules, rule + 1))
        {
            if (_rules.Rules[rule].WhereBeyondHeader?.Holds(view) == false) continue;
            foreach (var part in _rules.Rules[rule].Parts)
            {
                if (!part.Value.TryRead(view, _numbers, out var value)) continue;
                var length = part.Key.Read(view, found.NextKey());
                if (length < 0)
                {
                    OnMissingKey?.Invoke(rule);
                    continue;
                }

                var isReplayed = (view.Flags & EventFlags.Replayed) != 0;
                found.Add(new(EventTime.Of(view), value, rule, index, view.Count, ChannelOf(view), isReplayed, length));
            }
        }
    }

    private short ChannelOf(in EventView view)
    {
        var name = view.Channel;
        for (short i = 0; i < _channels.Length; i++)
            if (name.SequenceEqual(_channels[i])) return i;
        return -1;
    }
}
