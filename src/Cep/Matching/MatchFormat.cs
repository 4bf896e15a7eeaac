using System.Buffers;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>The form in which matches travel between machines. Both run the same build, so it has no version.</summary>
/// <remarks>
/// An event often matches several rules under the same key. Each match therefore has only what differs from the one before it, and can
/// refer to a recent key, which the reader then neither copies nor hashes again.
/// </remarks>
internal static class MatchFormat
{
    // The first number of a match has its rule, how many matches ago its key occurred (0 if the key follows), and two flags.
    private const int NewEvent = 1, NewOrigin = 2;
    private const int DistanceShift = 2, MaxDistance = 7, RuleShift = 5;

    private const int ReplayedBit = 1, FoldsNamesBit = 2;

    private const int MinMatchBytes = 2;
    private const int MaxNumbersPerMatch = 10;

    private static readonly RuleMatch BeforeFirst = new(Time: 0, Value: 0, Rule: 0, Index: 0, Count: 1, Channel: 0, false, KeyLength: 0);

    /// <summary>Writes the matches of a batch with their keys.</summary>
    public static void Write(IBufferWriter<byte> destination, BatchMatches matches)
    {
        var items = matches.Items;
        destination.WriteInt32(items.Length);
        for (var number = 0; number < items.Length; number++)
        {
            var key = matches.KeyOf(items[number]);
            var distance = DistanceToSameKey(matches, number);
            var bytes = destination.GetSpan((MaxNumbersPerMatch * BinaryForm.VariableBytesMax) + key.Length);
            var length = WriteNumbers(bytes, items[number], number == 0 ? BeforeFirst : items[number - 1], distance);
            if (distance == 0)
            {
                length += BinaryForm.WriteVariable(bytes[length..], (ulong)key.Length);
                key.CopyTo(bytes[length..]);
                length += key.Length;
            }

            destination.Advance(length);
        }
    }

    /// <summary>Reads what <see cref="Write"/> wrote. The position of each key is counted from where the reader starts.</summary>
    /// <exception cref="FormatException">The bytes are something else.</exception>
    public static List<RuleMatch> Read(ref BinaryFormReader reader)
    {
        var total = reader.Remaining;
        var count = reader.ReadCount(MinMatchBytes);
        var items = new List<RuleMatch>(count);
        var match = BeforeFirst;
        while (items.Count < count)
        {
            var head = ReadUpTo(ref reader, int.MaxValue);
            match = ReadNumbers(ref reader, head, match);
            var distance = (head >> DistanceShift) & MaxDistance;
            if (distance > items.Count) throw new FormatException("A match refers to a key before the first one.");
            if (distance > 0)
            {
                var earlier = items[^distance];
                match = match with { KeyAt = earlier.KeyAt, KeyLength = earlier.KeyLength, KeyHash = earlier.KeyHash };
            }
            else
            {
                var length = ReadUpTo(ref reader, KeyReader.BytesMax);
                var position = total - reader.Remaining;
                match = match with { KeyAt = position, KeyLength = length, KeyHash = KeyHash.Of(reader.Take(length)) };
            }

            items.Add(match);
        }

        return items;
    }

    private static int DistanceToSameKey(BatchMatches matches, int number)
    {
        var items = matches.Items;
        for (var distance = 1; distance <= Math.Min(number, MaxDistance); distance++)
        {
            ref readonly var earlier = ref items[number - distance];
            if (earlier.KeyHash == items[number].KeyHash && matches.KeyOf(earlier).SequenceEqual(matches.KeyOf(items[number])))
                return distance;
        }

        return 0;
    }

    private static int WriteNumbers(Span<byte> bytes, in RuleMatch match, in RuleMatch previous, int distance)
    {
        var isNewEvent = (match.Index, match.Time, match.Arrival) != (previous.Index, previous.Time, previous.Arrival);
        var isNewOrigin = (match.Count, match.Channel, match.IsReplayed) != (previous.Count, previous.Channel, previous.IsReplayed)
            || (match.CorrectedSeconds, match.FoldsNames) != (previous.CorrectedSeconds, previous.FoldsNames);
        var head = (match.Rule << RuleShift) | (distance << DistanceShift) | (isNewOrigin ? NewOrigin : 0) | (isNewEvent ? NewEvent : 0);
        var length = BinaryForm.WriteVariable(bytes, (ulong)head);
        length += BinaryForm.WriteDifference(bytes[length..], match.Value, 0);
        if (isNewEvent)
        {
            length += BinaryForm.WriteVariable(bytes[length..], (ulong)(match.Index - previous.Index));
            length += BinaryForm.WriteDifference(bytes[length..], match.Time, previous.Time);
            length += BinaryForm.WriteDifference(bytes[length..], match.Arrival, previous.Arrival);
        }

        if (isNewOrigin)
        {
            length += BinaryForm.WriteVariable(bytes[length..], match.Count);
            length += BinaryForm.WriteVariable(bytes[length..], (ulong)(match.Channel + 1));
            length += BinaryForm.WriteVariable(bytes[length..], (ulong)match.CorrectedSeconds);
            bytes[length++] = (byte)((match.IsReplayed ? ReplayedBit : 0) | (match.FoldsNames ? FoldsNamesBit : 0));
        }

        return length;
    }

    private static RuleMatch ReadNumbers(ref BinaryFormReader reader, int head, in RuleMatch previous)
    {
        var match = previous with { Rule = head >> RuleShift, Value = reader.ReadDifference(0) };
        if ((head & NewEvent) != 0)
        {
            var index = previous.Index + ReadUpTo(ref reader, BatchBuilder.EventsMax - previous.Index);
            match = match with { Index = index, Time = reader.ReadDifference(previous.Time) };
            match = match with { Arrival = reader.ReadDifference(previous.Arrival) };
        }

        if ((head & NewOrigin) == 0) return match;
        var count = (uint)reader.ReadVariable();
        var channel = (short)(ReadUpTo(ref reader, short.MaxValue) - 1);
        var corrected = ReadUpTo(ref reader, int.MaxValue);
        var flags = ReadUpTo(ref reader, ReplayedBit | FoldsNamesBit);
        match = match with { IsReplayed = (flags & ReplayedBit) != 0, FoldsNames = (flags & FoldsNamesBit) != 0 };
        return match with { Count = count, Channel = channel, CorrectedSeconds = corrected };
    }

    private static int ReadUpTo(ref BinaryFormReader reader, int max) =>
        reader.ReadVariable() is var number && number <= (ulong)max ? (int)number : throw new FormatException("A number is too large.");
}
