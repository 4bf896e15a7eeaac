using System.Text;
using Massif.Events;
using Massif.Outputs.Destinations.Files;
using Massif.Outputs.Formats;

namespace Massif.Outputs.Tests.Destinations;

public sealed class PlainFileTests() : FileDestinationTests(packs: false)
{
    [Fact]
    public async Task No_rotated_file_is_deleted_unless_somebody_says_so()
    {
        var read = FileDestinationOptions.Read(Configuration.YamlDocument.Parse("to", $"path: {Path}", new())!);
        await using var destination = new FileDestination(read with { RotateMebibytes = 0 }); // Every block begins a new file.
        await destination.OpenAsync(default, default);
        for (var i = 0; i < 20; i++) await destination.WriteAsync(Block($"{i}"), default);
        Assert.Equal(20, Directory.GetFiles(System.IO.Path.GetDirectoryName(Path)!).SelectMany(Messages).Count());
    }

    [Fact]
    public async Task A_link_in_place_of_the_file_is_not_followed()
    {
        var own = $"{Directory.CreateDirectory(System.IO.Path.GetDirectoryName(Path)!).FullName}/key.pem";
        await File.WriteAllTextAsync(own, "no whole line");
        File.CreateSymbolicLink(Path, own);
        await using var destination = new FileDestination(Options);
        var error = await Assert.ThrowsAsync<DestinationException>(() => destination.OpenAsync(default, default));
        Assert.Contains("is not a regular file", error.Message, StringComparison.Ordinal);
        Assert.Equal("no whole line", await File.ReadAllTextAsync(own));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Alarms_that_an_earlier_version_wrote_with_fewer_fields_are_not_repeated(bool hasMark)
    {
        WriteResult known;
        await using (var old = new FileDestination(Options))
        {
            await old.OpenAsync(default, default);
            known = await old.WriteAsync([Alarm("a", "")], default);
            await old.WriteAsync([Alarm("b", ""), Alarm("b/2", "")], default);
        }

        await using var destination = new FileDestination(Options);
        await destination.OpenAsync(hasMark ? known.Mark : default, default);
        await destination.WriteAsync([.. "b b/2 b/3".Split(' ').Select(id => Alarm(id, "\"event.severity\":73,"))], default);
        Assert.Equal(["a", "b", "b/2", "b/3"], Messages(Path));

        static OutputRecord Alarm(string id, string more) =>
            new(new($"alarm/{id}"), 0, Encoding.UTF8.GetBytes($$"""{"event.id":"alarm/{{id}}",{{more}}"message":"{{id}}"}"""));
    }
}

public sealed class PackedFileTests() : FileDestinationTests(packs: true)
{
    [Fact]
    public async Task A_plain_file_at_the_same_path_is_set_aside()
    {
        Directory.CreateDirectory(System.IO.Path.GetDirectoryName(Path)!);
        await File.WriteAllTextAsync(Path, "{\"message\":\"plain\"}\n");
        await using var destination = new FileDestination(Options);
        await destination.OpenAsync(default, default);
        await destination.WriteAsync(Block("packed"), default);
        Assert.Equal(["packed"], Messages(Path));
        Assert.Equal("{\"message\":\"plain\"}\n", await File.ReadAllTextAsync(Path + ".0"));
    }

    [Fact]
    public async Task The_records_of_a_batch_share_a_frame()
    {
        await using var destination = new FileDestination(Options);
        await destination.OpenAsync(default, default);
        string[] lines = [.. Enumerable.Range(0, 1_000).Select(i => $"<13>Nov 20 12:00:01 host1 app: number {i}")];
        await destination.WriteAsync([.. Samples.Records(new EcsFormat(), lines), .. Block("last")], default);
        Assert.Equal([.. Enumerable.Range(0, 1_000).Select(i => $"number {i}"), "last"], Messages(Path));
        Assert.InRange(new FileInfo(Path).Length, 1_000, 50_000); // Without packing 600,000.
    }
}

/// <summary>What the destination promises, with packed and with plain records.</summary>
public abstract class FileDestinationTests(bool packs) : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("massif-file-").FullName;

    protected string Path => System.IO.Path.Combine(_folder, "out", "events.jsonl");

    protected FileDestinationOptions Options => new(Path) { Packs = packs };

    public void Dispose()
    {
        Directory.Delete(_folder, recursive: true);
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task A_crash_between_the_file_and_its_mark_leaves_every_record_once()
    {
        var first = new FileDestination(Options);
        await first.OpenAsync(default, default);
        var known = await first.WriteAsync(Block("a"), default);
        await first.WriteAsync(Block("b"), default); // The gateway ends before it knows.
        await first.DisposeAsync();

        await using var second = new FileDestination(Options);
        await second.OpenAsync(known.Mark, default);
        await second.WriteAsync(Block("b"), default);
        await second.WriteAsync(Block("c"), default);

        Assert.Equal(["a", "b", "c"], Messages(Path));
    }

    [Fact]
    public async Task A_crash_after_a_new_file_began_leaves_every_record_once()
    {
        var options = Options with { RotateMebibytes = 0 }; // Every block begins a new file.
        var first = new FileDestination(options);
        await first.OpenAsync(default, default);
        var known = await first.WriteAsync(Block("a"), default);
        await first.WriteAsync(Block("b"), default);
        await first.DisposeAsync();

        await using var second = new FileDestination(options);
        await second.OpenAsync(known.Mark, default);
        await second.WriteAsync(Block("b"), default);

        var all = Directory.GetFiles(System.IO.Path.GetDirectoryName(Path)!).SelectMany(Messages).Order();
        Assert.Equal(["a", "b"], all);
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(0, 2)]
    [InlineData(0, 4)]
    [InlineData(1, 2)]
    [InlineData(10, 1)]
    [InlineData(10, 2)]
    [InlineData(10, 4)]
    public async Task A_crash_after_several_new_files_leaves_every_later_record_once(int keep, int newFiles)
    {
        var options = Options with { RotateMebibytes = 0, Keep = keep }; // Every block begins a new file.
        string[] later = [.. Enumerable.Range(1, newFiles).Select(number => $"later {number}")];
        WriteResult known;
        await using (var first = new FileDestination(options))
        {
            await first.OpenAsync(default, default);
            known = await first.WriteAsync(Block("known"), default);
            foreach (var message in later) await first.WriteAsync(Block(message), default);
        }

        await using var second = new FileDestination(options with { RotateMebibytes = 1 });
        await second.OpenAsync(known.Mark, default);
        foreach (var message in later) await second.WriteAsync(Block(message), default);
        await second.OpenAsync(known.Mark, default); // Another crash changes nothing.
        foreach (var message in later) await second.WriteAsync(Block(message), default);

        var isKept = newFiles <= Math.Max(1, keep); // Otherwise the file of the mark was old enough to be deleted.
        Assert.Equal(isKept ? ["known", .. later] : later, Messages(Path));
        Assert.Equal(Messages(Path), Directory.GetFiles(System.IO.Path.GetDirectoryName(Path)!).SelectMany(Messages));
    }

    [Fact]
    public async Task The_mark_of_another_file_does_not_cut_this_one()
    {
        WriteResult other;
        await using (var before = new FileDestination(new(Path + "-before") { Packs = packs }))
        {
            await before.OpenAsync(default, default);
            other = await before.WriteAsync(Block("a"), default);
        }

        var old = new string('x', 10_000);
        await WriteAsync($"{{\"message\":\"{old}\"}}");
        await using var destination = new FileDestination(Options);
        await destination.OpenAsync(other.Mark, default);
        await destination.WriteAsync(Block("new"), default);
        Assert.Equal([old, "new"], Messages(Path));
    }

    [Fact]
    public async Task An_older_copy_of_the_gateways_state_removes_nothing()
    {
        var first = new FileDestination(Options);
        await first.OpenAsync(default, default);
        var old = await first.WriteAsync(Block("a"), default);
        foreach (var message in (string[])["b", "c"]) await first.WriteAsync(Block(message), default);
        await first.DisposeAsync();

        await using var second = new FileDestination(Options);
        await second.OpenAsync(old.Mark, default);
        Assert.Equal(["a", "b", "c"], Messages(Path));
        await second.WriteAsync(Block("b"), default);
        await second.WriteAsync(Block("c"), default);
        await second.WriteAsync(Block("d"), default);
        Assert.Equal(["a", "b", "c", "d"], Messages(Path));
    }

    [Fact]
    public async Task What_the_cores_have_deleted_stays_in_the_file()
    {
        var first = new FileDestination(Options);
        await first.OpenAsync(default, default);
        var old = await first.WriteAsync(Block("a"), default);
        await first.WriteAsync(Block("b"), default);
        await first.DisposeAsync();

        await using var second = new FileDestination(Options);
        await second.OpenAsync(old.Mark, default);
        await second.WriteAsync([new(new("gap/2/2"), 1, "{\"message\":\"gap\"}"u8.ToArray())], default);
        await second.WriteAsync(Block("c"), default);
        Assert.Equal(["a", "b", "gap", "c"], Messages(Path));
    }

    [Fact]
    public async Task A_file_of_an_earlier_gateway_is_continued()
    {
        Directory.CreateDirectory(System.IO.Path.GetDirectoryName(Path)!);
        await WriteAsync("{\"message\":\"old\"}");
        await using var destination = new FileDestination(Options);
        await destination.OpenAsync(default, default);
        await destination.WriteAsync(Block("new"), default);
        Assert.Equal(["old", "new"], Messages(Path));
    }

    [Theory]
    [InlineData("a b c", "b c d e")] // The gateway has lost its state: the last records come again.
    [InlineData("a b c", "a b c")]
    [InlineData("a b c", "d e")]
    [InlineData("a b c x", "b c d e")] // Somebody else has written behind them.
    public async Task Without_a_mark_records_that_stand_in_the_file_are_not_written_again(string before, string again)
    {
        static IReadOnlyList<OutputRecord> Of(string letters) => [.. letters.Split(' ').Select(letter =>
        {
            var id = new EventId("edge1", 7, letter[0], 0); // Each in a batch of its own.
            return new OutputRecord(new(id), 1, Encoding.UTF8.GetBytes($"{{\"event.id\":\"{id}\",\"message\":\"{letter}\"}}"));
        })];
        await using (var first = new FileDestination(Options))
        {
            await first.OpenAsync(default, default);
            await first.WriteAsync(Of(before), default);
        }

        await File.AppendAllTextAsync(Path, "{\"event.id\":\"torn");
        await using var second = new FileDestination(Options);
        await second.OpenAsync(default, default);
        foreach (var block in Of(again).Chunk(2)) await second.WriteAsync(block, default);
        Assert.Equal(before.Split(' ').Union(again.Split(' ')), Messages(Path));
    }

    [Fact]
    public async Task After_a_first_write_that_failed_half_way_every_record_stands_there_once()
    {
        await using var destination = new FileDestination(Options);
        await destination.OpenAsync(default, default);
        await File.AppendAllTextAsync(Path, "{\"message\":\"a\"}\n{\"mess"); // As a full disk leaves it.
        await destination.OpenAsync(default, default);
        await destination.WriteAsync(Block("a"), default);
        Assert.Equal(["a"], Messages(Path));
    }

    [Fact]
    public async Task A_path_that_cannot_be_written_is_an_error_of_the_destination()
    {
        await File.WriteAllTextAsync(System.IO.Path.Combine(_folder, "out"), "a file in place of the folder");
        await using var destination = new FileDestination(Options);
        await Assert.ThrowsAsync<DestinationException>(() => destination.OpenAsync(default, default));
    }

    protected static IReadOnlyList<OutputRecord> Block(string message) => Samples.Records(new EcsFormat(), $"<13>{message}");

    protected IEnumerable<string> Messages(string file) => LinesOf(file).Select(line =>
        System.Text.Json.JsonElement.Parse(line).GetProperty("message").GetString()!);

    private string[] LinesOf(string file)
    {
        if (!packs) return File.ReadAllLines(file);
        using var unpacked = new StreamReader(new ZstdSharp.DecompressionStream(File.OpenRead(file), leaveOpen: false));
        return unpacked.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>Writes a file with one record, as another gateway does.</summary>
    private async Task WriteAsync(string record)
    {
        using var packer = new ZstdSharp.Compressor();
        var line = Encoding.UTF8.GetBytes(record + "\n");
        await File.WriteAllBytesAsync(Path, packs ? packer.Wrap(line).ToArray() : line);
    }
}
