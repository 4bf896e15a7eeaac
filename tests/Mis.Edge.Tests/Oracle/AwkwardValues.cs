using System.Net;

namespace Massif.Mis.Edge.Tests.Oracle;

/// <summary>Makes seeded events of values that writers escape or spell in several ways.</summary>
/// <remarks>No value is a part of another, or of a name or wrapper, so that each search has exactly one right answer.</remarks>
internal static class AwkwardValues
{
    public static string[] Words { get; } =
    [
        "Zebrafink", "QX-77123", "Überweisung", "MÜLLERIN", "Ошибка", "ΣΦΑΛΜΑΤΟΣ", "σύνδεσης", "支払い失敗",
        "şifreğ", "ok🙂done", "𐐀𐐁𐐂𐐃𐐄", @"C:\Users\Public\new\table.exe", @"CORP\nancy",
        "kim+tag@mailhost.test", "/srv/www/ünï.php", "AT&Tower", "o'brien", "fifty%off_sale",
    ];

    public static string[] Phrases { get; } =
    [
        "said \"hullo\" twice", @"\\filer\share$\x41b", "<img src=y> &amp; co", "SELECT * FROM wq WHERE z?", "SELECT zz FROM wq WHERE zy",
        "col\tumn\tthree", "upper\nlower half", "bell\u0007rings\u001fon", @"literal \u00e9 stays", "{\"inner\":\"quo\\\"ted\"}",
        "ends with\\", "two  blanks", "sep\u2028arated", "form\ffeed\bback",
    ];

    public static string[] Levels { get; } = ["debug", "notice", "warning", "error", "critical"];

    public static string[] Addresses { get; } =
    [
        "198.51.100.7", "198.51.100.77", "98.51.100.7", "203.0.113.250", "2001:db8::7", "2001:db8::7:1", "2001:db8:0:a::77", "fe80::1c",
    ];

    /// <summary>Gets the numbers as they are sent.</summary>
    public static object[] Numbers { get; } = [404L, 500L, "503", "0042", -17L, 9_007_199_254_740_993L, "2.50"];

    public static List<SentEvent> Events(Random random, int count) =>
        [.. Enumerable.Range(0, count).Select(number => Event(random, number))];

    public static T Pick<T>(this Random random, IReadOnlyList<T> values) => values[random.Next(values.Count)];

    private static SentEvent Event(Random random, int number)
    {
        var fields = new Dictionary<string, object>();
        var isComplete = number % 2 == 0; // Events with the same fields share their columns.
        Maybe("ref", random.Next(4) == 0 ? "" : Text(random));
        Maybe("note", $"{Text(random)} ~ {Text(random)}");
        Maybe("qty", random.Pick(Numbers));
        Maybe("peer", Address(random, random.Pick(["#", "from\t#", "capture_#_80.pcap", "(#)", "[#]:443", "seen at #."])));
        Maybe("roles", new object[] { Text(random), Text(random) });
        Maybe("req", new Dictionary<string, object> { ["amount"] = random.Pick(Numbers), ["by"] = Member("nick") });
        Maybe("to", Enumerable.Range(0, random.Next(1, 8)).Select(_ => (object)Member("addr")).ToArray());

        // One size is beyond 8 KiB, and the other is also beyond the room for labels.
        if (number % 32 == 5)
        {
            var padding = new string('~', number % 64 == 5 ? 9_000 : 17_000);
            fields["blob"] = $"{padding} {Text(random)}";
            fields["tail"] = Address(random, "#");
        }

        var level = random.Next(3) == 0 ? null : random.Pick(Levels);
        return new($"job {Text(random)} ~ over", level, fields, random.Pick(Enum.GetValues<EscapeStyle>()));

        Dictionary<string, object> Member(string name) => new() { [name] = Text(random) };

        void Maybe(string name, object value)
        {
            if (isComplete || random.Next(2) == 0) fields[name] = value;
        }
    }

    private static string Text(Random random) => random.Pick(random.Next(2) == 0 ? Words : Phrases);

    private static SpelledAddress Address(Random random, string template)
    {
        var address = IPAddress.Parse(random.Pick(Addresses));
        var groups = Convert.ToHexString(address.GetAddressBytes()).Chunk(4).Select(group => new string(group)).ToList();
        string[] spellings = groups.Count == 2
            ? [$"{address}", $"{address}:8080", $"::ffff:{address}"]
            : [$"{address}", string.Join(':', groups), string.Join(':', groups.Select(group => group.TrimStart('0').PadLeft(1, '0')))];
        return new(address, template.Replace("#", random.Pick(spellings), StringComparison.Ordinal));
    }
}
