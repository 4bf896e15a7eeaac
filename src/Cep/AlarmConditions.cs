using System.Diagnostics.CodeAnalysis;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Creates conditions on the alarms of some rules, which have their own fields and those of their keys.</summary>
/// <param name="keyNames">The key fields of these rules; null if they are not known, which allows any.</param>
/// <param name="dialect">What the text means.</param>
internal sealed class AlarmConditions(IReadOnlyList<string>? keyNames, Dialect dialect) : RecordTests<Alarm>([], dialect)
{
    // Only first revisions are counted.
    private static readonly RecordField<Alarm>[] Own = [.. AlarmFields.Own.Where(one => one.Name != AlarmFields.Revision)];

    /// <inheritdoc />
    public override string Hint =>
        keyNames is null ? "" : $"; these alarms have {RuleError.Join(keyNames.Union(Own.Select(one => one.Name)))}";

    /// <summary>Returns the name that alarms use for an entry of a rule's key.</summary>
    public static string NameOf(string written, Dialect dialect)
    {
        var name = written.EndsWith('?') ? written[..^1] : written;
        return ConditionField.TryParse(name, dialect, out var field) ? field.Name : name;
    }

    /// <summary>Returns whether every alarm has a field. It hides a key field of the same name.</summary>
    public static bool IsOwn(RecordField<Alarm> field) => Own.Contains(field);

    /// <summary>Returns whether a field can be used as a number.</summary>
    public static bool IsNumber(RecordField<Alarm> field, Dialect dialect) =>
        field.Kind == FieldKind.Number || (ConditionField.TryParse(field.Name, dialect, out var known) && known.IsLabel);

    /// <inheritdoc />
    public override bool TryFind(string name, [MaybeNullWhen(false)] out RecordField<Alarm> field)
    {
        // An alias counts only if a key is known to have it. Otherwise "severity == high" would be valid, and never match.
        var isOfEvent = ConditionField.TryParse(name, Dialect, out var known)
            && (FieldAliases.SourcesOf(name) is null || keyNames is not null);
        if (isOfEvent) name = known.Name;
        field = Array.Find(Own, one => one.Name == name);
        if (field is not null) return true;
        if (!isOfEvent || !(known.IsLabel || KeyReader.CanRead(known.Field)) || keyNames?.Contains(name) == false) return false;
        field = new(name, known.Kind, alarm => alarm.Key.Where(one => one.Field == name).Select(one => one.Value))
        {
            Words = known.Kind == FieldKind.Word ? FieldTests.WordsOf(known.Field) : [],
        };
        return true;
    }

    /// <inheritdoc />
    public override Predicate<Alarm> Equal(RecordField<Alarm> field, List<Token> values) =>
        field.Kind == FieldKind.Address ? InNetworks(field, values) : base.Equal(field, values);

    /// <inheritdoc />
    public override Predicate<Alarm> Compare(RecordField<Alarm> field, Token op, Token value) =>
        base.Compare(
            Dialect == Dialect.Untyped && IsNumber(field, Dialect.Untyped) ? field with { Kind = FieldKind.Number } : field, op, value);
}
