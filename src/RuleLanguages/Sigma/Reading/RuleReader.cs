using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Massif.Cep;
using Massif.Configuration;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Reading;

/// <summary>Reads rules for single events.</summary>
internal static class RuleReader
{
    private const int TitleMax = 200;

    /// <summary>Reads what all kinds of rules have in common.</summary>
    public static SigmaHead Head(YamlMap map)
    {
        var title = Text(map, "title");
        if (title.Length == 0) throw new SigmaException("the rule has no title");
        var changed = Text(map, "modified") is { Length: > 0 } modified ? modified : Text(map, "date");
        var id = Text(map, "id").ToLowerInvariant();
        return new()
        {
            File = map.File,
            Line = map.Line,
            Id = id.Length > 0 ? id : Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(title)).AsSpan(0, 16)),
            Title = title.Length <= TitleMax ? title : title[..TitleMax],
            Description = Text(map, "description"),
            Author = AuthorOf(map),
            Level = Text(map, "level") is { Length: > 0 } level ? level.ToLowerInvariant() : "medium",
            Status = Text(map, "status").ToLowerInvariant(),
            Severity = SeverityOf(Text(map, "level")),
            Version = VersionOf(changed),
            Tags = Texts(map, "tags"),
        };
    }

    /// <summary>Reads a rule.</summary>
    public static SigmaRule Read(YamlMap map)
    {
        var head = Head(map);
        var detection = map.Entries.GetValueOrDefault("detection") as YamlMap ?? throw new SigmaException("the rule has no detection");
        return new(head, Source(map), Condition(detection));
    }

    /// <summary>Reads the events that a rule is for.</summary>
    public static LogSource Source(YamlMap map)
    {
        if (map.Entries.GetValueOrDefault("logsource") is not YamlMap source) throw new SigmaException("the rule has no logsource");
        var found = new LogSource(Text(source, "category"), Text(source, "product"), Text(source, "service"));
        return found.ToString().Length > 0 ? found : throw new SigmaException("the logsource has no category, product or service");
    }

    /// <summary>Reads the parts of a rule and joins them as its condition says; of several conditions one has to be true.</summary>
    /// <param name="detection">The parts and the condition.</param>
    /// <param name="prefix">What the names of the parts begin with.</param>
    public static Expression Condition(YamlMap detection, string prefix = "")
    {
        var parts = detection.Entries
            .Where(entry => entry.Key is not ("condition" or "timeframe" or "rules"))
            .ToDictionary(entry => entry.Key, entry => DetectionReader.Read(entry.Value), StringComparer.Ordinal);
        var conditions = Texts(detection, "condition");
        if (conditions.Count == 0) throw new SigmaException("the detection has no condition");
        var read = conditions.Select(condition => ConditionReader.Read(condition, parts, prefix)).ToList();
        return read.Count == 1 ? read[0] : new AnyOf(read);
    }

    /// <summary>Returns a single value; empty if there is none.</summary>
    public static string Text(YamlMap map, string key) =>
        map.Entries.GetValueOrDefault(key) is YamlScalar { IsNull: false } scalar ? scalar.Text.Trim() : "";

    /// <summary>Returns a value or a list of values.</summary>
    public static IReadOnlyList<string> Texts(YamlMap map, string key) => map.Entries.GetValueOrDefault(key) switch
    {
        YamlScalar { IsNull: false } one => [one.Text.Trim()],
        YamlList list => [.. list.Items.OfType<YamlScalar>().Select(item => item.Text.Trim())],
        _ => [],
    };

    private static string AuthorOf(YamlMap map)
    {
        const int Max = RuleDefinition.MaxAuthorLength;
        var author = string.Join(", ", Texts(map, "author")).ReplaceLineEndings(" ");
        return author.Length <= Max ? author : author[..(char.IsHighSurrogate(author[Max - 1]) ? Max - 1 : Max)];
    }

    private static AlarmSeverity SeverityOf(string level) => level.ToLowerInvariant() switch
    {
        "critical" => AlarmSeverity.Critical,
        "high" => AlarmSeverity.High,
        "low" or "informational" => AlarmSeverity.Low,
        "medium" or "" => AlarmSeverity.Medium,
        _ => throw new SigmaException($"unknown level '{level}'"),
    };

    private static int VersionOf(string date)
    {
        string[] forms = ["yyyy-MM-dd", "yyyy/MM/dd"];
        return DateOnly.TryParseExact(date, forms, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            ? Math.Max(1, day.DayNumber - new DateOnly(2000, 1, 1).DayNumber)
            : 1;
    }
}
