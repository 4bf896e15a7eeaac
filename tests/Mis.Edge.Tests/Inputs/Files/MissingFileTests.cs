using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs.Files;

/// <summary>A file that its path no longer leads to is reported only if lines in it may be lost.</summary>
public sealed class MissingFileTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("massif-missing-").FullName;
    private readonly MessageSink _sink = new();

    private string Log => At("app.log");

    [Fact]
    public async Task The_old_target_of_a_link_is_read_to_its_end()
    {
        Directory.CreateDirectory(At("runs"));
        File.WriteAllText(At("runs/first"), "one\n");
        File.CreateSymbolicLink(Log, "runs/first");
        await using (Start()) await _sink.WaitAsync(1);
        File.AppendAllText(At("runs/first"), "two\n");
        File.WriteAllText(At("runs/second"), "three\n");
        File.Delete(Log);
        File.CreateSymbolicLink(Log, "runs/second");
        await using var input = Start();
        Assert.Equal(["one", "two", "three"], await _sink.WaitAsync(3));
        Assert.Empty(input.Gaps.Texts());
    }

    [Fact]
    public async Task Of_files_that_were_compressed_only_the_one_that_could_still_grow_is_reported()
    {
        File.WriteAllText(Log, "0\n");
        await using (Start())
        {
            for (var i = 1; i <= 3; i++)
            {
                await _sink.WaitAsync(i);
                Replace($"{i}\n");
            }

            await _sink.WaitAsync(4);
        }

        Replace("4\n");
        await using var input = Start();
        await _sink.WaitAsync(5);
        Assert.Equal(
            [$"an unknown number of lines of the file {Log} may be lost: it has disappeared after being read up to byte 2"],
            input.Gaps.Texts());
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private void Replace(string text)
    {
        File.WriteAllText(At("next"), text);
        File.Move(At("next"), Log, overwrite: true);
    }

    private string At(string name) => Path.Combine(_directory, name);

    private RunningInput Start() => new(new FilesOptions("logs") { Paths = [new(Log)] }, _sink, At("state"));
}
