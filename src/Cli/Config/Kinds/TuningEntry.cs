using System.Globalization;
using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary>A disabled rule or an exception, as an item of <c>tuning.yaml</c>.</summary>
/// <param name="Rule">The ID of the rule.</param>
/// <param name="Until">When it ends, in seconds since 1970 UTC; null for never.</param>
/// <param name="Reason">Why it exists.</param>
internal sealed record TuningEntry(string Rule, long? Until, string? Reason)
{
    private const string TimeFormat = "yyyy-MM-dd'T'HH:mm:ss'Z'";

    private static readonly string[] TimeFormats = ["yyyy-MM-dd", "yyyy-MM-dd'T'HH:mm:ssK", "yyyy-MM-dd HH:mm:ssK", "yyyy-MM-dd HH:mmK"];

    /// <summary>Gets the condition of an exception for events.</summary>
    public string? Where { get; init; }

    /// <summary>Gets the key of an exception for alarms.</summary>
    public IReadOnlyList<ExceptionField> Key { get; init; } = [];

    /// <summary>Gets whether the alarm's key must have no other fields.</summary>
    public bool IsExact { get; init; } = true;

    /// <summary>Gets its line in the file, or the number of the exception in the domain.</summary>
    public long Place { get; init; }

    public bool IsException => Where is not null || Key.Count > 0;

    public static TuningEntry Of(AlarmException one) => new(one.Rule, one.Until.ToUnixTimeSeconds(), one.Reason)
    {
        Where = one.Where,
        Key = one.Key,
        IsExact = one.IsExact || one.Where is not null,
        Place = one.Number,
    };

    public static TuningEntry Read(YamlMap map, bool isException)
    {
        var until = map.Value("until", ParseTime, "a date such as 2027-03-31, or a time such as 2027-03-31T12:00:00Z", isException);
        var reason = map.Text("reason", isException ? null : "") is [_, ..] given ? given : null;
        var entry = new TuningEntry(map.Text("rule"), until, reason) { Place = map.Line };
        if (isException)
        {
            if (map.Has("where") == map.Has("key")) map.Error("where", "an exception has either a condition in where, or a key");
            entry = map.Has("key")
                ? entry with { Key = ReadKey(map.Map("key")), IsExact = map.Flag("exact", true) }
                : entry with { Where = map.Text("where", "") };
        }

        map.End();
        return entry;
    }

    /// <summary>Returns the decision that adds it, unless it has a key.</summary>
    public TuningEdit ToEdit() => new(IsException ? TuningEdit.Except : TuningEdit.Disable, [Rule], Reason, Where: Where) { Until = Until };

    /// <summary>Returns the decision that adds an exception with a key.</summary>
    public AlarmAction ToAction() => new(AlarmVerb.Except)
    {
        Alarms = [ChangeWording.NoAlarm],
        Rule = Rule,
        Key = Key,
        IsExact = IsExact,
        Until = DateTimeOffset.FromUnixTimeSeconds(Until!.Value),
        Text = Reason,
    };

    /// <summary>Returns its keys and values as YAML. Equal entries have equal ones.</summary>
    public string Join(string separator)
    {
        var key = string.Join(", ", Key.Select(one => $"{YamlText.Value(one.Field)}: {YamlText.Quoted(one.Value)}"));
        string?[] entries =
        [
            $"rule: {YamlText.Value(Rule)}",
            Where is null ? null : $"where: {YamlText.Quoted(Where)}",
            Key.Count == 0 ? null : $"key: {{{key}}}",
            IsExact ? null : "exact: false",
            Until is { } end ? $"until: {TextOf(end)}" : null,
            Reason is null or "" ? null : $"reason: {YamlText.Quoted(Reason)}",
        ];
        return string.Join(separator, entries.OfType<string>());
    }

    public override string ToString() => $"{(IsException ? "exception" : "disabled")}: {Join(", ")}";

    private static string TextOf(long time) => DateTimeOffset.FromUnixTimeSeconds(time).ToString(TimeFormat, CultureInfo.InvariantCulture);

    private static long? ParseTime(string text) =>
        DateTimeOffset.TryParseExact(text, TimeFormats, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            ? time.ToUnixTimeSeconds()
            : null;

    private static List<ExceptionField> ReadKey(YamlMap? map)
    {
        var key = new List<ExceptionField>();
        foreach (var (field, node) in (map?.Entries ?? new Dictionary<string, YamlNode>()).OrderBy(one => one.Key, StringComparer.Ordinal))
        {
            if (node is not YamlScalar value) map!.Error(node, "is not a single value");
            else if (KeyNetwork.ErrorIn(field, value.Text) is { } error) map!.Error(node, error);
            else key.Add(new(field, value.Text));
        }

        if (map?.Entries.Count is 0 or > AlarmAction.KeyFieldsMax) map.Error(map, $"must have 1 to {AlarmAction.KeyFieldsMax} fields");
        return key;
    }
}
