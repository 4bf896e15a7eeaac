using System.Text;
using Massif.Archive.Blocks;
using Massif.Events;
using Massif.Query;

namespace Massif.Archive.Search;

/// <summary>
/// Whether a condition is true for all events of a kind, or for none. If neither is sure, it is unknown, and the events have to be read.
/// </summary>
internal abstract class KindTest
{
    /// <summary>Returns true, false, or null if it is unknown.</summary>
    public abstract bool? Holds(in EventKind kind, IKindSource all);
}

/// <summary>Translates a condition into a test of kinds.</summary>
internal sealed class KindTestMaker : IFilterTranslator<KindTest>
{
    private static readonly KindTest Unknown = new Unsure();

    public KindTest All(IReadOnlyList<KindTest> parts) => new Parts(parts, decisive: false);

    public KindTest Any(IReadOnlyList<KindTest> parts) => new Parts(parts, decisive: true);

    public KindTest Not(KindTest part) => new Opposite(part);

    public KindTest Exists(EventField field) =>
        EventKind.Has(field) && field != EventField.Level ? new HasText(field) : new Stored(field, ifPresent: true);

    public KindTest HasFlag(EventFlags flag) => new FlagTest(flag);

    public KindTest TextIn(EventField field, IReadOnlyList<string> values) =>
        Any([.. values.Select(value => Test(field, value, (text, wanted) => text.SequenceEqual(wanted)))]);

    public KindTest TextStartsWith(EventField field, string value) => Test(field, value, (text, wanted) => text.StartsWith(wanted));

    public KindTest TextContains(EventField field, string value) => Test(field, value, (text, wanted) => text.IndexOf(wanted) >= 0);

    public KindTest AddressIn(EventField field, IReadOnlyList<IpAddress> values) => new Stored(field);

    public KindTest NumberIn(EventField field, IReadOnlyList<long> values) =>
        field == EventField.Severity ? new SeverityTest(values.Contains)
        : field == EventField.HttpStatus ? new StatusTest(values.Contains)
        : new Stored(field);

    public KindTest NumberBetween(EventField field, long least, long most) =>
        field == EventField.Severity ? new SeverityTest(number => number >= least && number <= most)
        : field == EventField.HttpStatus ? new StatusTest(number => number >= least && number <= most)
        : (field, least, most) is (EventField.Count, 2, long.MaxValue) ? new Repeated()
        : new Stored(field);

    public KindTest OtherWith(EventField field, IReadOnlyList<byte[]> parts) => new Stored(field);

    public KindTest Other() => Unknown;

    /// <summary>Returns a test that also excludes the kinds that are known to lack a field.</summary>
    public static KindTest Requiring(EventField field, KindTest? test) => new Required(field, test);

    private static KindTest Test(EventField field, string value, TextComparison isTrue)
    {
        if (field == EventField.Channel) return new ChannelTest(Encoding.UTF8.GetBytes(value), isTrue);
        return EventKind.Has(field) ? new TextTest(field, Encoding.UTF8.GetBytes(value), isTrue) : new Stored(field);
    }

    private delegate bool TextComparison(ReadOnlySpan<byte> text, ReadOnlySpan<byte> wanted);

    private sealed class Unsure : KindTest
    {
        public override bool? Holds(in EventKind kind, IKindSource all) => null;
    }

    /// <summary>All or any of some conditions: one that is <paramref name="decisive"/> decides.</summary>
    private sealed class Parts(IReadOnlyList<KindTest> parts, bool decisive) : KindTest
    {
        public override bool? Holds(in EventKind kind, IKindSource all)
        {
            bool? result = !decisive;
            foreach (var part in parts)
            {
                var one = part.Holds(kind, all);
                if (one == decisive) return decisive;
                if (one is null) result = null;
            }

            return result;
        }
    }

    private sealed class Opposite(KindTest part) : KindTest
    {
        public override bool? Holds(in EventKind kind, IKindSource all) => !part.Holds(kind, all);
    }

    private sealed class HasText(EventField field) : KindTest
    {
        public override bool? Holds(in EventKind kind, IKindSource all) =>
            kind.Text(field).SequenceEqual(EventKinds.Unread) ? null : !kind.Text(field).IsEmpty;
    }

    /// <summary>Any test of a missing field is false.</summary>
    private sealed class Stored(EventField field, bool? ifPresent = null) : KindTest
    {
        public override bool? Holds(in EventKind kind, IKindSource all) => kind.Stores(field) & ifPresent;
    }

    private sealed class Required(EventField field, KindTest? test) : KindTest
    {
        public override bool? Holds(in EventKind kind, IKindSource all) =>
            kind.Stores(field) is false ? false : test is null ? true : test.Holds(kind, all);
    }

    private sealed class Repeated : KindTest
    {
        public override bool? Holds(in EventKind kind, IKindSource all) => kind.IsRepeated;
    }

    private sealed class FlagTest(EventFlags flag) : KindTest
    {
        public override bool? Holds(in EventKind kind, IKindSource all) => kind.Flags is { } flags ? (flags & flag) != 0 : null;
    }

    private sealed class SeverityTest(Func<long, bool> isTrue) : KindTest
    {
        public override bool? Holds(in EventKind kind, IKindSource all) => isTrue(kind.Severity);
    }

    private sealed class StatusTest(Func<long, bool> isTrue) : KindTest
    {
        public override bool? Holds(in EventKind kind, IKindSource all) =>
            kind.HttpStatus is { } status ? isTrue(status) : kind.Stores(EventField.HttpStatus) is false ? false : null;
    }

    /// <summary>A block may have the events of one channel only. Then it is the same for all kinds.</summary>
    private sealed class ChannelTest(byte[] wanted, TextComparison isTrue) : KindTest
    {
        public override bool? Holds(in EventKind kind, IKindSource all)
        {
            if (!kind.Channel.IsEmpty) return isTrue(kind.Channel, wanted);
            if (all.Channels is not { Count: > 0 } channels) return null;
            var count = channels.Count(channel => isTrue(Encoding.UTF8.GetBytes(channel), wanted));
            return count == 0 ? false : count == channels.Count ? true : null;
        }
    }

    private sealed class TextTest(EventField field, byte[] wanted, TextComparison isTrue) : KindTest
    {
        public override bool? Holds(in EventKind kind, IKindSource all)
        {
            var text = kind.Text(field);
            if (text.IsEmpty) return false;
            if (text.IndexOf(EventKinds.Unknown) >= 0) return null;
            if (isTrue(text, wanted)) return true;
            return text.Contains(EventKinds.Variable) && all.MayContain(text, wanted) ? null : false;
        }
    }
}
