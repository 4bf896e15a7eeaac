using System.Text;
using Massif.Events;
using Massif.Events.Terms;
using Massif.Query;

namespace Massif.Archive;

/// <summary>Translates a condition into the terms that a block with a matching event has.</summary>
internal sealed class TermQueryMaker : IFilterTranslator<TermQuery>
{
    public TermQuery All(IReadOnlyList<TermQuery> parts) => TermQuery.All(parts);

    public TermQuery Any(IReadOnlyList<TermQuery> parts) => TermQuery.Any(parts);

    public TermQuery Not(TermQuery part) => TermQuery.Everything;

    public TermQuery Exists(EventField field) => TermQuery.Everything;

    public TermQuery HasFlag(EventFlags flag) => TermQuery.Everything;

    public TermQuery TextIn(EventField field, IReadOnlyList<string> values) => OtherWith(field, [.. values.Select(Encoding.UTF8.GetBytes)]);

    public TermQuery TextStartsWith(EventField field, string value) => TextIn(field, [value]);

    public TermQuery TextContains(EventField field, string value) => TextIn(field, [value]);

    public TermQuery OtherWith(EventField field, IReadOnlyList<byte[]> parts) =>
        TermCollector.ReadsText(field) ? TermQuery.ContainingAny(parts) : TermQuery.Everything;

    public TermQuery OtherWith(Func<TermQuery> terms) => terms();

    public TermQuery AddressIn(EventField field, IReadOnlyList<IpAddress> values) =>
        TermQuery.Any(values.Select(value => TermQuery.OfAddress(value, value)));

    public TermQuery NumberIn(EventField field, IReadOnlyList<long> values) => TermQuery.Everything;

    public TermQuery NumberBetween(EventField field, long least, long most) => TermQuery.Everything;

    public TermQuery Other() => TermQuery.Everything;
}
