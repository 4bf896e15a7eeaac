using Massif.Events;

namespace Massif.Query.Level2;

/// <summary>Explains what feature levels 1 and 2 make of a condition that is valid at later levels.</summary>
internal static class UntypedLimits
{
    /// <summary>Returns what they cannot evaluate; null if there is nothing.</summary>
    public static string? Refusal(List<FieldUse> uses) => uses.Select(Refusal).FirstOrDefault(one => one is not null);

    /// <summary>Returns which values they miss; null if there are none.</summary>
    public static string? Warning(List<FieldUse> uses, bool foundNothing) => uses.Select(use => use switch
    {
        _ when Refusal(use) is { } refused => $"{refused} is not supported",
        { Name: "labels.method" or "labels.invalid_user" } when foundNothing => $"{use.Name} reads only what login parsers set",
        _ when !IsLabel(use) => null,
        { Operator: ['<' or '>', ..] } => $"values of {use.Name} with a fraction or an exponent are skipped",
        _ when use.Values.Any(value => IsNetwork(value.Text)) => $"{use.Name} is compared as text, so addresses in a network are skipped",
        _ when Literals(use).Any(HasOtherSpellings) => $"{use.Name} is compared as text, so other spellings of the value are skipped",
        { Operator: not ("" or "contains") } when foundNothing => $"{use.Name} is compared as one text, even if it is an array or a number",
        _ => null,
    }).FirstOrDefault(one => one is not null) is { } limit ? $"At this domain's feature level, {limit}." : null;

    private static string? Refusal(FieldUse use) => use switch
    {
        _ when !ConditionField.TryParseInSearch(use.Name, out _) || !use.Name.All(PredicateScanner.IsWordPart) =>
            $"the field name '{use.Name}'",
        { Operator: ['<' or '>', ..], Values: [var limit] } when !TokenValues.TryNumber(limit.Text, out _) =>
            $"comparing {use.Name} with {limit.Text}",
        { Operator: "has", Name: not "tags" } => $"'has' on {use.Name}",
        _ when IsLabel(use) && Literals(use).FirstOrDefault(IsNetwork) is { } network =>
            $"comparing {use.Name} with the network {network} (quote it to compare text)",
        _ => null,
    };

    private static bool IsLabel(FieldUse use) => !FieldNames.TryParse(use.Name, out _);

    private static bool IsNetwork(string value) => value.Contains('/', StringComparison.Ordinal) && TokenValues.TryNetwork(value, out _);

    private static bool HasOtherSpellings(string value) => IpAddress.TryParse(value, out var address)
        ? !address.IsIPv4
        : value.Contains('.', StringComparison.Ordinal) && ExactNumber.Parse(value, out _) == NumberForm.Exact;

    private static IEnumerable<string> Literals(FieldUse use) =>
        use.Values.Where(value => value.Kind == TokenKind.Word && use.Operator is "==" or "!=" or "in").Select(value => value.Text);
}
