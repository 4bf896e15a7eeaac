using System.Text;
using System.Xml.Linq;
using Massif.Mis.Edge.Processing.LogFiles;
using static Massif.Tests.Support.EvtxWriter;

namespace Massif.Mis.Edge.Tests.Inputs.Files;

public sealed class EvtxTests
{
    public static TheoryData<byte, string, string> Values => new()
    {
        { 1, "FC0061000000", "üa" },
        { 2, "618000", "a€" },
        { 10, "FFFFFFFFFFFFFFFF", "18446744073709551615" },
        { 12, "000000000000F83F", "1.500000e+000" },
        { 13, "01000000", "true" },
        { 14, "00AB", "00AB" },
        { 15, "000102030405060708090A0B0C0D0E0F", "{03020100-0504-0706-0809-0A0B0C0D0E0F}" },
        { 16, "60020000", "608" },
        { 17, "01803ED5DEB19D01", "1970-01-01T00:00:00.000000100Z" },
        { 18, "EA070300000001000200030004000500", "2026-03-01T02:03:04.005Z" },
        { 19, "01020000000000052000000020020000", "S-1-5-32-544" },
        { 21, "E703000000000000", "0x00000000000003e7" },
        { 0x81, "61000000000062000000", "a  b" },
    };

    public static TheoryData<string, string, string> Shapes => new()
    {
        { "dirty", "123456", "" },
        { "wrapped", "123456", "" },
        { "closed", "12", "after the end of a closed log: 2" },
        { "cut", "1234", "bytes skipped because the file is truncated: 65436" },
        { "cut between chunks", "1234", "chunks missing because the file is truncated: 1" },
        { "hole", "1256", "zeroed chunks skipped: 1" },
        { "changed", "123456", "wrong checksum: 1" },
        { "broken record", "1256", "corrupt record in their chunk: 2" },
    };

    [Theory]
    [MemberData(nameof(Values))]
    [InlineData(7, "FEFFFFFF", "-2")] // evtxexport 20181227 gets negative numbers wrong.
    public void Each_type_of_value_is_text(byte type, string hex, string expected) =>
        Assert.Equal(expected, string.Join(' ', DataOf(Assert.Single(Read(WithValue(type, hex)).Lines))));

    [Fact]
    public void Logged_text_cannot_forge_a_value_or_a_line()
    {
        const string Text = "a&lt;</Data><Data Name=\"IpAddress\">192.0.2.1\r\nb";
        Assert.Equal([Text], DataOf(Assert.Single(Read(WithValue(1, Convert.ToHexString(Utf16(Text)))).Lines)));
    }

    [Theory]
    [MemberData(nameof(Shapes))]
    [InlineData("two files", "1234", "")]
    [InlineData("header", "", "truncated: 100")]
    public void Records_are_read_from_the_oldest_and_damage_is_counted(string shape, string users, string damage)
    {
        foreach (var (lines, error) in new[] { Read(Shape(shape)), Read(PackedLogs.GzipOf(Shape(shape))) })
        {
            Assert.Equal(users, string.Concat(lines.Select(line => DataOf(line).First()[^1])));
            Assert.Matches(damage.Length == 0 ? "^$" : damage, error);
        }
    }

    [Fact]
    public void A_record_that_refers_to_itself_fails_alone()
    {
        var (lines, error) = Read(FileOf([new EvtxWriter().Cycle().Event(("A", 4, [7])).Chunk()]));
        Assert.Equal(["7"], DataOf(Assert.Single(lines)));
        Assert.EndsWith("limit of 64 nested levels: 1", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("text that is repeated")]
    public void Bombs_end_at_the_limits(string text)
    {
        var bomb = new EvtxWriter().Bomb(text).Chunk();
        var (lines, error) = Read(FileOf([bomb, Logons(1), .. Enumerable.Repeat(bomb, 20)]));
        Assert.Equal(2, lines.Count);
        Assert.Contains("4 MiB of XML per chunk: 8; reading stopped", error, StringComparison.Ordinal);
    }

    [ToolFact("evtxexport")]
    [Trait(Tier.Name, Tier.System)]
    public async Task The_records_equal_those_of_evtxexport()
    {
        using var directory = new TemporaryDirectory();
        var values = Values.Select(row => WithValue((byte)row[0], (string)row[1]));
        foreach (var file in values.Concat(Shapes.Select(row => Shape((string)row[0]))))
        {
            await File.WriteAllBytesAsync(directory["log"], file);
            var export = await Shell.RunAsync("evtxexport", ["-f", "xml", "log"], directory.Path);
            Assert.True(export.Code == 0, export.Error);
            var records = XElement.Parse($"<all>{export.Output}</all>").Elements().Select(one => one.ToString());
            Assert.Equal(string.Concat(records), string.Concat(Read(file, keepsOrder: true).Lines.Select(XElement.Parse)));
        }
    }

    private static byte[] WithValue(byte type, string hex) =>
        FileOf([new EvtxWriter().Event(("A", type, Convert.FromHexString(hex))).Chunk()]);

    private static byte[] Shape(string name)
    {
        var (a, b, c) = (Logons(1), Logons(3), Logons(5));
        return name switch
        {
            "dirty" => FileOf([a, b, c, [.. Enumerable.Repeat((byte)7, a.Length)]], counted: 1, isDirty: true),
            "wrapped" => FileOf([c, a, b], oldest: 1),
            "closed" => FileOf([a, b, c], counted: 1),
            "cut" => FileOf([a, b, c[..^100]], isDirty: true),
            "cut between chunks" => FileOf([a, b], counted: 3),
            "hole" => FileOf([a, new byte[a.Length], c]),
            "changed" => FileOf([a, [.. b[..528], 1, .. b[529..]], c]),
            "broken record" => FileOf([a, [.. b[..512], 0, .. b[513..]], c]),
            "two files" => [.. FileOf([a], isDirty: true), .. FileOf([b])],
            _ => FileOf([a])[..100],
        };
    }

    private static IEnumerable<string> DataOf(string line) => XElement.Parse(line).Descendants("Data").Select(one => one.Value);

    private static (List<string> Lines, string Error) Read(byte[] file, bool keepsOrder = false)
    {
        using var reader = new LineReader(new MemoryStream(file), 100_000) { KeepsOrder = keepsOrder };
        List<string> lines = [];
        var error = Record.Exception(() =>
        {
            while (reader.TryRead(out var line)) lines.Add(Encoding.UTF8.GetString(line.Span));
        });
        return (lines, error is null ? "" : Assert.IsType<LogFileException>(error).Message);
    }
}
