using System.Text.RegularExpressions;
using Massif.Events;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Writing;

/// <summary>Writes the condition of a rule for the events of some datasets, without what they never have.</summary>
/// <param name="catalog">Which fields they have.</param>
/// <param name="datasets">The datasets. Of several, each field counts that one of them has.</param>
internal sealed partial class ConditionWriter(SourceCatalog catalog, params IReadOnlyList<string> datasets)
{
    /// <summary>Gets whether the condition depends on which fields a dataset has, so that each needs its own.</summary>
    public bool IsOnlyForThese { get; private set; }

    /// <summary>Gets the fields that would leave out harmless events, but that the events do not have.</summary>
    public SortedSet<string> Ignored { get; } = new(StringComparer.Ordinal);

    /// <summary>Writes an expression.</summary>
    public Written Write(Expression expression) => expression switch
    {
        AllOf all => Join(all.Parts, "and", ends: false),
        AnyOf any => Join(any.Parts, "or", ends: true),
        Not not => Negate(Write(not.Part)),
        Named named => Write(named.Part) is Unknown part ? part with { IsFilter = IsFilter(named.Name) } : Write(named.Part),
        Test { Values.Count: 0 } => new Nothing(),
        Test test => Write(test),
        _ => throw new InvalidOperationException($"There is no way to write {expression}."),
    };

    /// <summary>Joins parts. One that is equal to <paramref name="ends"/> decides alone.</summary>
    private Written Join(IReadOnlyList<Expression> parts, string word, bool ends)
    {
        var (conditions, unknown, isKnown) = (new List<Condition>(), new List<Unknown>(), false);
        foreach (var part in parts)
        {
            switch (Write(part))
            {
                case Known known when known.IsTrue == ends: return known;
                case Known: isKnown = true; break;
                case Unknown one: unknown.Add(one); break;
                case Condition condition: conditions.Add(condition); break;
            }
        }

        var missing = unknown.SelectMany(one => one.Fields).Concat(conditions.SelectMany(one => one.Missing)).Distinct().ToList();
        if (unknown.Count > 0 && (!ends || conditions.Count == 0)) return new Unknown(missing, unknown.All(one => one.IsFilter));
        return conditions switch
        {
            [] => isKnown ? new Known(!ends) : new Nothing(),
            [var one] => one with { Missing = missing },
            _ => new Condition(string.Join($" {word} ", conditions.Select(one => one.Within(word))), word, missing),
        };
    }

    private Written Negate(Written part)
    {
        switch (part)
        {
            case Known known:
                return new Known(!known.IsTrue);
            case Unknown { IsFilter: true } unknown:
                Ignored.UnionWith(unknown.Fields);
                return Written.True;
            case Unknown:
                IsOnlyForThese = true; // An event without the field would match.
                return part;
            case Condition condition:
                Ignored.UnionWith(condition.Missing);
                return Condition.Of(condition.Text.StartsWith("not ", StringComparison.Ordinal) && condition.Joined.Length == 0
                    ? condition.Text["not ".Length..]
                    : $"not {condition.Within("not")}");
            default:
                return part;
        }
    }

    /// <summary>Returns whether a part of a rule has a name that SigmaHQ gives to parts that leave out harmless events.</summary>
    private static bool IsFilter(string name) => FilterName().IsMatch(name);

    private Written Write(Test test)
    {
        var (field, name) = NameOf(test.Field);
        if (field == "event.dataset" && test.Values.All(value => value is TextValue { Text.IsPlain: true }))
            return new Known(test.Values.Any(value => datasets.Contains(((TextValue)value).Text.Plain, StringComparer.OrdinalIgnoreCase)));
        IsOnlyForThese |= UrlWriter.IsPartOfUrl(field)
            || test.Values.Any(value => value is NullValue or TextValue { Text.Pieces.IsEmpty: true } or ExistsValue { Exists: false });
        if (UrlWriter.IsPartOfUrl(field)) return new UrlWriter(Gives).Write(field, test.Values);
        if (!FieldWord().IsMatch(field) || !Gives(field, name)) return new Unknown([name], IsFilter: false);
        var others = test.Values.OfType<FieldValue>().Select(value => NameOf(value.Field)).ToList();
        if (others.Find(other => !Gives(other.Field, other.Name)) is { Name: { } missing })
            return new Unknown([missing], IsFilter: false);
        if (PlaceholderIn(test) is { } placeholder) return new Unknown([$"%{placeholder}%"], IsFilter: false);
        var values = test.Values.Select(value => value is FieldValue other ? other with { Field = NameOf(other.Field).Field } : value);
        var written = FieldWriter.Write(field, [.. values]);
        if (test.Field.Length > 0 || !datasets.Contains("generic")) return written;

        // The message of a structured line is only one of its values. It is still searched, because its escapes are decoded.
        var inLine = FieldWriter.Write("event.original", [.. values]).Within("and");
        return new Condition($"{written.Text} or (massif.parser.name in (json, klog, logfmt) and {inLine})", "or", []);
    }

    private bool Gives(string field) => datasets.Any(dataset => catalog.Gives(dataset, field));

    private bool Gives(string field, string name) =>
        Gives(field) || (EventDataName().IsMatch(name) && datasets.Any(catalog.GivesEventData));

    private static string? PlaceholderIn(Test test) =>
        test.Values.OfType<TextValue>().SelectMany(value => value.Text.Placeholders).FirstOrDefault();

    /// <summary>Returns the name of a field in Massif, and that for messages. One that has no field of its own is an attribute.</summary>
    public static (string Field, string Name) NameOf(string name)
    {
        if (name.Length == 0) return ("message", "message");
        return FieldNames.TryParse(name, out _) || UrlWriter.IsPartOfUrl(name) || name.StartsWith("labels.", StringComparison.Ordinal)
            ? (name, name)
            : ($"labels.{name}", name);
    }

    [GeneratedRegex("^_?(filter|fp|falsepositive|exclu|legit)", RegexOptions.IgnoreCase)]
    private static partial Regex FilterName();

    // Not the lower-case labels of the parsers: a test that labels.hashes is missing must not match every event 4688.
    [GeneratedRegex(@"^(labels\.([A-Z]|param))?[A-Za-z0-9_-]+$")]
    private static partial Regex EventDataName();

    [GeneratedRegex(@"^@?[A-Za-z0-9_.:@/-]+$")]
    private static partial Regex FieldWord();
}
