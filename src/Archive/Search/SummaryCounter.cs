using System.Buffers;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using Massif.Archive.Blocks;
using Massif.Events;

namespace Massif.Archive.Search;

/// <summary>Computes the <see cref="Tally"/> of a block from its summary. Reusable, and not thread-safe.</summary>
internal sealed class SummaryCounter(SearchQuestion question, KindTest? test)
{
    private readonly SearchField? _field = question.CountedField;
    private readonly bool _hasColumn = question.CountedField is { } counted && Array.IndexOf(BlockSummary.Fields, counted.Id) >= 0;
    private readonly List<(bool? Matches, byte[]? Value)> _kinds = [];
    private readonly List<long?> _intervals = []; // For each group; null if it does not match.
    private readonly HashSet<int> _undecided = []; // The groups whose kind does not decide the condition.
    private readonly ArrayBufferWriter<byte> _tally = new(), _list = new();
    private int[] _counts = [];
    private TimeBounds? _blockTimes;

    /// <summary>Returns the tally; null if the events have to be read.</summary>
    /// <param name="summary">The summary.</param>
    /// <param name="head">The head of its block, after <see cref="SearchQuestion.OnClock"/>.</param>
    /// <param name="isOnClock">Whether its groups have their times on the question's clock. If not, those of the head count.</param>
    /// <exception cref="IOException">The summary cannot be read, or is damaged.</exception>
    public byte[]? Count(BlockSummary summary, BlockHead head, bool isOnClock)
    {
        _blockTimes = isOnClock ? null : head.Times;
        _kinds.Clear();
        _intervals.Clear();
        _undecided.Clear();
        _tally.ResetWrittenCount();
        for (var kinds = summary.Kinds; kinds.HasMore;) _kinds.Add(Test(BlockSummary.ReadKind(kinds.ReadValue(out _)), summary, head));
        foreach (var group in summary.Groups)
        {
            var (matches, value) = _kinds[group.Kind];
            _intervals.Add(null);
            var (first, last) = _blockTimes ?? new(group.FirstTime, group.LastTime);
            if (matches is false || last < question.Since || first >= question.Until) continue;
            var interval = question.IntervalOf(first);
            if (first < question.Since || last >= question.Until || interval != question.IntervalOf(last)) return null;
            if (matches is null)
            {
                _undecided.Add(_intervals.Count - 1);
                continue;
            }

            _intervals[^1] = interval;
            _list.ResetWrittenCount();
            if (value is not null) CountList.Write(_list, value, group.Events);
            Tally.Write(_tally, interval, group.Events, _list.WrittenSpan);
        }

        var needsColumn = _hasColumn && _tally.WrittenCount > 0;
        if (_undecided.Count > 0 && !TryAddByStatus(summary, head)) return null;
        if (needsColumn)
        {
            if (!summary.TryReadColumn(_field!.Id, out var column)) return null;
            AddColumn(column);
        }

        var tally = GC.AllocateUninitializedArray<byte>(_tally.WrittenCount);
        _tally.WrittenSpan.CopyTo(tally);
        return tally;
    }

    private (bool? Matches, byte[]? Value) Test(in EventKind kind, BlockSummary summary, BlockHead head)
    {
        var first = question.Channels.Count == 0 ? question.First : question.FirstOf(Encoding.UTF8.GetString(kind.Channel));
        var matches = test is null ? true : test.Holds(kind, summary);
        if (matches is false || head.Last < first) return (false, null);
        if (matches is null || head.First < first || head.Last > question.Last) return (null, null);
        if (_field is null || _hasColumn) return (true, null);
        if (_field.Id == EventField.Channel) return (true, kind.Channel.ToArray());
        if (_field.Places is not null || !kind.TryGetValue(_field.Id, out var value)) return (null, null);
        return (true, value.IsEmpty ? null : value.ToArray());
    }

    private static List<byte[]> ValuesOf(CountList list)
    {
        var values = new List<byte[]>();
        while (list.HasMore) values.Add(list.ReadValue(out _).ToArray());
        return values;
    }

    /// <summary>Counts the undecided groups by testing each of their HTTP statuses. False if the events have to be read.</summary>
    private bool TryAddByStatus(BlockSummary summary, BlockHead head)
    {
        if (!summary.TryReadColumn(EventField.HttpStatus, out var column)) return false;
        var (kinds, dictionary) = (ValuesOf(summary.Kinds), ValuesOf(new(column.ReadValue(out _))));
        for (var i = 0; column.HasMore; i++)
        {
            var statuses = new CountList(column.ReadValue(out _));
            if (!_undecided.Contains(i)) continue;
            if (!statuses.HasMore) return false; // All events of a kind have a status, or none has.
            var (group, events) = (summary.Groups[i], 0);
            var kind = BlockSummary.ReadKind(kinds[group.Kind]);
            _list.ResetWrittenCount();
            for (var number = 0; statuses.HasMore;)
            {
                var status = dictionary.Count == 0
                    ? statuses.ReadValue(out var count)
                    : dictionary[number += statuses.ReadNumber(out count)];
                var (matches, value) = Test(kind with { HttpStatus = long.Parse(status, CultureInfo.InvariantCulture) }, summary, head);
                if (matches is false) continue;
                if (matches is null || (_hasColumn && _field!.Id != EventField.HttpStatus)) return false; // Columns cannot be joined.
                events += count;
                if (_hasColumn || value is not null) CountList.Write(_list, _hasColumn ? status : value, count);
            }

            if (events > 0) Tally.Write(_tally, question.IntervalOf(_blockTimes?.First ?? group.FirstTime), events, _list.WrittenSpan);
        }

        return true;
    }

    private void AddColumn(CountList column)
    {
        var dictionary = column.ReadValue(out _);
        if (dictionary.IsEmpty)
        {
            foreach (var interval in _intervals)
            {
                var values = column.ReadValue(out _);
                if (interval is { } time) Tally.Write(_tally, time, 0, values);
            }

            return;
        }

        if (_counts.Length < dictionary.Length) _counts = new int[dictionary.Length]; // An entry has at least one byte.
        foreach (var interval in _intervals.Distinct())
            if (interval is { } time) AddInterval(time, column, new(dictionary));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Too few calls for tiered compilation, but most of the time.
    private void AddInterval(long time, CountList groups, CountList dictionary)
    {
        var counts = _counts;
        foreach (var interval in _intervals)
        {
            var numbers = new CountList(groups.ReadValue(out _));
            if (interval != time) continue;
            for (var number = 0; numbers.HasMore;)
            {
                number += numbers.ReadNumber(out var count);
                counts[number] += count;
            }
        }

        _list.ResetWrittenCount();
        for (var number = 0; dictionary.HasMore; counts[number++] = 0)
        {
            var value = dictionary.ReadValue(out _);
            if (counts[number] > 0) CountList.Write(_list, value, counts[number]);
        }

        Tally.Write(_tally, time, 0, _list.WrittenSpan);
    }
}
