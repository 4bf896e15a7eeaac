using System.Text;
using System.Text.Unicode;
using Massif.Events;
using Massif.Events.Shaped;
using Massif.Query.Intel;

namespace Massif.Query;

/// <summary>True if a field matches an indicator that had not expired at the time of the event, or a key of a table.</summary>
internal sealed class ListedIn(ConditionField field, string name, IndicatorSource source, bool readsItems) : Condition
{
    // Hashing a value and its parent domains, in each list. Their number is limited, and so is the length of a key.
    private const int ListSteps = 64;

    private static readonly FieldSet UrlParts = FieldSet.Of(EventField.UrlDomain, EventField.UrlQuery);

    private readonly byte[] _label = Encoding.UTF8.GetBytes(field.Label);
    private readonly bool _isAddress = field.Kind == FieldKind.Address;
    private volatile BoundTable? _bound;

    public override bool ReadsTexts => !_isAddress;

    public override IEnumerable<string> Lists => [name];

    public override IEnumerable<string> Tables => @field.Kind == FieldKind.Number ? [name] : [];

    public override T Translate<T>(IFilterTranslator<T> translator) => translator.All([translator.Exists(field.Field), translator.Other()]);

    public override Condition OfHeader() => new CanBeListed(field.Field, name, source);

    public override ColumnFilter OnColumns() => ColumnFilter.Of(
        FieldSet.Union(
            field.Reads, FutureTime.WindowFields,
            FindKeys() is { } keys ? FieldSet.Of(keys.AlsoReads) : field.Field == EventField.UrlPath ? UrlParts : FieldSet.None),
        Holds);

    public override bool Holds(in EventView view)
    {
        if (FindKeys() is { } keys) return HasKey(view, keys);
        if (field.Field == EventField.UrlPath) return view.Has(field.Field) && view.Has(EventField.UrlDomain) && IsUrlListed(view);
        var address = default(IpAddress);
        scoped ReadOnlySpan<byte> text = default;
        Span<byte> buffer = stackalloc byte[FieldText.BytesMax];
        return (_isAddress ? view.TryGetAddress(field.Field, out address) : FieldText.TryRead(view, field, _label, buffer, out text))
            && (IsListed(view, address, text) || (readsItems && IsItemListed(view, text)));
    }

    public override bool Holds(in EventView view, Fuel fuel)
    {
        if (!fuel.TrySpend(LookupSteps(fuel.EventBytes) + ListSteps)) return false;
        var labels = view.Attributes;
        var isArray = readsItems && labels.Find(_label) && labels.Value is [(byte)'[', ..];
        return (!isArray || fuel.TrySpend(ItemSteps(labels.Value.Length))) && Holds(view);
    }

    public override long Steps(int eventBytes) => LookupSteps(eventBytes) + ListSteps + (readsItems ? ItemSteps(eventBytes) : 0);

    /// <summary>Adds the lists that make a condition true for an event, as far as the fuel lasts. Those under a negation do not.</summary>
    public static void Collect(Condition condition, in EventView view, List<string> names, Fuel? fuel)
    {
        if (!condition.Lists.Any()) return;
        if (fuel is null ? !condition.Holds(view) : !condition.Holds(view, fuel) || fuel.IsExhausted) return;
        foreach (var part in condition.Parts) Collect(part, view, names, fuel);
        (condition as ListedIn)?.Collect(view, names);
    }

    private static long ItemSteps(int length) => 4L * AnyItem.ParseStepsPerByte * length;

    private void Collect(in EventView view, List<string> names)
    {
        foreach (var list in source.Lists)
            if (new ListedIn(field, name, new() { Lists = [list] }, readsItems).Holds(view)) names.Add(list.Name);
    }

    private IKeyTest? FindKeys()
    {
        if (source.FindTable(name) is not { } table) return null;
        if (_bound is not { } bound || !ReferenceEquals(bound.Table, table))
            _bound = bound = new(table, table.TestFor(field.Field, field.Label));
        return bound.Keys;
    }

    private bool HasKey(in EventView view, IKeyTest keys)
    {
        Span<byte> buffer = stackalloc byte[FieldText.BytesMax];
        FieldText.TryRead(view, field, _label, buffer, out var text);
        if (keys.Holds(view, text)) return true;
        if (!readsItems || !LabelItems.TryOpen(text, out var items)) return false;
        while (items.MoveNext())
            if (keys.Holds(view, items.Current)) return true;
        return false;
    }

    private bool IsItemListed(in EventView view, ReadOnlySpan<byte> text)
    {
        if (!LabelItems.TryOpen(text, out var items)) return false;
        while (items.MoveNext())
            if (IsListed(view, default, items.Current)) return true;
        return false;
    }

    // Many sensors log a URL only in parts.
    private bool IsUrlListed(in EventView view)
    {
        var query = view.Has(EventField.UrlQuery) ? view.Text(EventField.UrlQuery) : [];
        Span<byte> url = stackalloc byte[Indicator.KeyBytesMax];
        return Utf8.TryWrite(
                url, $"{view.Text(EventField.UrlDomain)}{view.Text(EventField.UrlPath)}{(query.IsEmpty ? "" : "?")}{query}", out var length)
            && IsListed(view, default, url[..length]);
    }

    private bool IsListed(in EventView view, IpAddress address, ReadOnlySpan<byte> text)
    {
        var time = Math.Min(view.WindowTime / 1_000_000_000, Indicator.Never - 1);
        foreach (var list in source.Lists)
        {
            if (time >= list.Expires || !list.IsSelectedBy(name)) continue;
            if ((_isAddress ? list.Entries.Find(address, time) : list.Entries.Find(text, time)) is not null) return true;
        }

        return false;
    }

    private sealed record BoundTable(IListedTable Table, IKeyTest Keys);

    /// <summary>Excludes all events by their headers while there is neither its table nor any indicator list.</summary>
    private sealed class CanBeListed(EventField field, string name, IndicatorSource source) : Condition
    {
        public override T Translate<T>(IFilterTranslator<T> translator) => translator.Other();

        public override ColumnFilter OnColumns() => ColumnFilter.OfHeader(Holds);

        public override bool Holds(in EventView view) => source.FindTable(name) is not null
            ? view.Has(field)
            : source.HasIndicators && view.Has(field == EventField.UrlPath ? EventField.UrlDomain : field);
    }
}
