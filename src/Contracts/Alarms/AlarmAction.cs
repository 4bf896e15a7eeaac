using System.Globalization;
using System.Text;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>What a person can do with alarms.</summary>
public enum AlarmVerb : byte
{
    /// <summary>Somebody looks at them.</summary>
    [JsonStringEnumMemberName("acknowledge")]
    Acknowledge,

    /// <summary>The work is done.</summary>
    [JsonStringEnumMemberName("close")]
    Close,

    /// <summary>They need work again.</summary>
    [JsonStringEnumMemberName("reopen")]
    Reopen,

    /// <summary>Somebody has to work on them; without a person, nobody any more.</summary>
    [JsonStringEnumMemberName("assign")]
    Assign,

    /// <summary>Adds a text.</summary>
    [JsonStringEnumMemberName("comment")]
    Comment,

    /// <summary>They need no work until a time.</summary>
    [JsonStringEnumMemberName("snooze")]
    Snooze,

    /// <summary>A rule raises no alarms for a key until a time.</summary>
    [JsonStringEnumMemberName("except")]
    Except,

    /// <summary>Ends an exception.</summary>
    [JsonStringEnumMemberName("unexcept")]
    Unexcept,
}

/// <summary>One field in the key of an exception.</summary>
/// <param name="Field">ECS name of the field.</param>
/// <param name="Value">The value that an alarm must have.</param>
public readonly record struct ExceptionField(string Field, string Value);

/// <summary>What a person does with alarms: a small text that the person signs, and all cores put into their one order.</summary>
/// <param name="Verb">What it is.</param>
public sealed partial record AlarmAction(AlarmVerb Verb)
{
    /// <summary>Most alarms of one action.</summary>
    public const int AlarmsMax = 100;

    /// <summary>Most alarms with which a person can do something at once, in several actions.</summary>
    public const int AtOnceMax = 10_000;

    /// <summary>Most bytes that cores keep of the work on all alarms.</summary>
    public const int WorkBytesMax = 4 * 1024 * 1024;

    /// <summary>Longest text, in characters.</summary>
    public const int TextMax = 1_000;

    /// <summary>Most fields in the key of an exception.</summary>
    public const int KeyFieldsMax = 8;

    /// <summary>The longest time for which alarms can be snoozed.</summary>
    public static readonly TimeSpan SnoozeMax = TimeSpan.FromDays(90);

    /// <summary>The longest time for which an exception holds.</summary>
    public static readonly TimeSpan ExceptionMax = TimeSpan.FromDays(366);

    /// <summary>The longest time for which a closed alarm stays closed although the attack goes on.</summary>
    public static readonly TimeSpan ClosedMax = TimeSpan.FromDays(366);

    /// <summary>The same, when nothing else is said.</summary>
    public static readonly TimeSpan ClosedDefault = TimeSpan.FromDays(30);

    /// <summary>The error for a verdict at feature level 1.</summary>
    public static string VerdictNeedsUpgrade => Feature.Triage.UpgradeMessage("verdicts require");

    private const int WorkBytes = 400; // On one alarm, without a comment.

    private const string TimeForm = SignedTime.Format;

    /// <summary>Gets the ids of the alarms, 32 hex digits each. An exception names the alarm from which it was made.</summary>
    public IReadOnlyList<string> Alarms { get; init; } = [];

    /// <summary>Gets to whom the alarms are assigned; null for nobody.</summary>
    public string? To { get; init; }

    /// <summary>Gets the comment or the reason; null if there is none.</summary>
    public string? Text { get; init; }

    /// <summary>
    /// Gets when a snooze or an exception ends, and until when closed alarms stay closed although the attack goes on; null if they do not.
    /// </summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>Gets the verdict with which the alarms are closed; null for none. It requires feature level 2.</summary>
    public AlarmVerdict? Verdict { get; init; }

    /// <summary>Gets the id of the rule of an exception.</summary>
    public string? Rule { get; init; }

    /// <summary>Gets the key of an exception, ordered by field.</summary>
    public IReadOnlyList<ExceptionField> Key { get; init; } = [];

    /// <summary>Gets whether an exception is only for alarms that have no other field in their key.</summary>
    public bool IsExact { get; init; }

    /// <summary>Gets the number of the exception that ends.</summary>
    public long Exception { get; init; }

    private string? VerdictWord => Verdict is { } verdict ? YamlMap.Word(verdict) : null;

    /// <summary>Reads a text. If there is a mistake, returns null, and <paramref name="errors"/> has the reasons.</summary>
    /// <param name="text">The text.</param>
    /// <param name="errors">Gets the mistakes.</param>
    public static AlarmAction? Parse(string text, ConfigErrors errors)
    {
        var before = errors.Count;
        if (YamlDocument.Parse("alarms", text, errors) is not { } root) return null;
        var verb = root.Enum<AlarmVerb>("do");
        var ends = verb is AlarmVerb.Snooze or AlarmVerb.Except || (verb == AlarmVerb.Close && root.Has("until"));
        var action = new AlarmAction(verb)
        {
            Alarms = verb == AlarmVerb.Unexcept ? [] : ReadAlarms(root, verb == AlarmVerb.Except ? 1 : AlarmsMax),
            Text = verb is AlarmVerb.Comment or AlarmVerb.Except || root.Has("text") ? ReadText(root) : null,
            To = verb == AlarmVerb.Assign && root.Has("to") ? root.Text("to", pattern: Person.Form(), allowed: Person.NameForm) : null,
            Until = ends ? root.Value("until", SignedTime.Parse, "a time like 2027-01-31T12:00:00Z") : null,
            Verdict = verb == AlarmVerb.Close && root.Has("verdict") ? root.Enum<AlarmVerdict>("verdict") : null,
            IsExact = verb == AlarmVerb.Except && root.Flag("exact", false),
            Rule = verb == AlarmVerb.Except ? root.Text("rule") : null,
            Exception = verb == AlarmVerb.Unexcept ? root.Integer("exception", 1, long.MaxValue) : 0,
        };
        if (verb == AlarmVerb.Except) action = action with { Key = ReadKey(root) };
        root.End();
        return errors.Count == before ? action : null;
    }

    /// <summary>Returns why a person cannot do this with so many alarms at once; null if it is possible.</summary>
    /// <remarks>Cores would forget the work on the first ones while they take the last ones: what was closed would be open again.</remarks>
    public string? TooMany(int alarms)
    {
        var most = Math.Min(AtOnceMax, WorkBytesMax / (WorkBytes + Encoding.UTF8.GetByteCount(Text ?? "")));
        var why = most < AtOnceMax ? " with such a long comment" : "";
        return alarms <= most ? null : string.Create(
            CultureInfo.InvariantCulture, $"{alarms:N0} alarms are selected; the limit is {most:N0} at once{why}.");
    }

    /// <summary>Describes the action, in lines for people.</summary>
    public IReadOnlyList<string> Changes() => ChangeWording.Lines(Describe());

    /// <summary>Describes the action as codes.</summary>
    public IReadOnlyList<Change> Describe()
    {
        if (Verb == AlarmVerb.Unexcept) return [Change.Of("exception.ended", ("exception", Exception), ("reason", Text))];
        if (Verb == AlarmVerb.Except)
        {
            var key = KeyText(Key, isExact: true);
            return
            [
                Change.Of("exception.added", ("until", Until), ("rule", Rule), ("key", key), ("exact", IsExact), ("reason", Text)),
                .. Alarms.Select(id => Change.Of("alarm.closed", ("alarm", id))),
            ];
        }

        var code = Verb switch
        {
            AlarmVerb.Acknowledge => "alarm.acknowledged",
            AlarmVerb.Close => "alarm.closed",
            AlarmVerb.Reopen => "alarm.reopened",
            AlarmVerb.Assign => "alarm.assigned",
            AlarmVerb.Snooze => "alarm.snoozed",
            _ => "alarm.commented",
        };
        (string, object?)[] details = [("until", Until), ("to", To), ("verdict", VerdictWord), ("reason", Text)];
        return [.. Alarms.Select(id => Change.Of(code, [("alarm", id), .. details]))];
    }

    /// <summary>Gets what was done, as in "snoozed until 2027-01-31 12:00Z".</summary>
    public string Did => ChangeWording.Of(Note());

    /// <summary>Returns the code of the note that the action leaves on each alarm.</summary>
    public Change Note() => Verb switch
    {
        AlarmVerb.Acknowledge => Change.Of("note.acknowledged"),
        AlarmVerb.Close => Change.Of("note.closed", ("until", Until), ("verdict", VerdictWord)),
        AlarmVerb.Reopen => Change.Of("note.reopened"),
        AlarmVerb.Assign => Change.Of("note.assigned", ("to", To)),
        AlarmVerb.Comment => Change.Of("note.commented"),
        AlarmVerb.Snooze => Change.Of("note.snoozed", ("until", Until)),
        AlarmVerb.Except => Change.Of("note.excepted", ("until", Until)),
        _ => Change.Of("note.exception_ended"),
    };

    /// <summary>Returns the key of an exception in one line, as in <c>source.ip=10.0.0.7 user.name=root</c>.</summary>
    /// <param name="key">The fields.</param>
    /// <param name="isExact">Whether it is only for alarms without other fields.</param>
    public static string KeyText(IEnumerable<ExceptionField> key, bool isExact) =>
        string.Join(' ', key.Select(one => $"{one.Field}={one.Value}")) + (isExact ? "" : ", any others");

    /// <summary>Returns the text, which <see cref="Parse"/> reads.</summary>
    public override string ToString()
    {
        var text = new StringBuilder();
        void Line(string line) => text.Append(line).Append('\n');
        Line($"do: {YamlMap.Word(Verb)}");
        if (Alarms.Count > 0) Line($"alarms: [{string.Join(", ", Alarms.Select(id => $"\"{id}\""))}]");
        if (To is not null) Line($"to: \"{To}\"");
        if (Rule is not null) Line($"rule: {YamlText.Value(Rule)}");
        if (Key.Count > 0) Line("key:");
        foreach (var (field, value) in Key) Line($"  {YamlText.Value(field)}: {YamlText.Quoted(value)}");
        if (Exception > 0) Line(string.Create(CultureInfo.InvariantCulture, $"exception: {Exception}"));
        if (Until is { } until) Line($"until: \"{until.UtcDateTime.ToString(TimeForm, CultureInfo.InvariantCulture)}\"");
        if (Verdict is not null) Line($"verdict: {VerdictWord}");
        if (IsExact) Line("exact: true");
        if (Text is not null) Line($"text: {YamlText.Quoted(Text)}");
        return text.ToString();
    }

    private static List<string> ReadAlarms(YamlMap root, int most)
    {
        var ids = new List<string>();
        foreach (var item in root.List("alarms", 1, most))
        {
            if (item is YamlScalar { Text: var id } && IdForm().IsMatch(id) && !ids.Contains(id)) ids.Add(id);
            else root.Error(item, "is not an alarm ID, or is a duplicate", "32 hex digits");
        }

        return ids;
    }

    private static string ReadText(YamlMap root)
    {
        var text = root.Text("text");
        if (text.Length <= TextMax) return text;
        var allowed = string.Create(CultureInfo.InvariantCulture, $"1 to {TextMax} characters");
        root.Error("text", string.Create(CultureInfo.InvariantCulture, $"has {text.Length} characters"), allowed);
        return "";
    }

    private static List<ExceptionField> ReadKey(YamlMap root)
    {
        if (root.Map("key") is not { } map) return [];
        var key = new List<ExceptionField>();
        foreach (var (field, value) in map.Entries.OrderBy(one => one.Key, StringComparer.Ordinal))
        {
            if (value is YamlScalar { Text: var text }) key.Add(new(field, text));
            else map.Error(value, "is not a single value");
        }

        // Without a field it would switch off the whole rule.
        if (key.Count is 0 or > KeyFieldsMax)
        {
            var allowed = string.Create(CultureInfo.InvariantCulture, $"1 to {KeyFieldsMax} fields");
            root.Error("key", string.Create(CultureInfo.InvariantCulture, $"has {key.Count} fields"), allowed);
        }

        return key;
    }

    [GeneratedRegex(@"^[0-9a-f]{32}\z")]
    private static partial Regex IdForm();
}
