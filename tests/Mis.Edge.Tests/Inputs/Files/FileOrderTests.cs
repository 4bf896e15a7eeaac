using Massif.Mis.Edge.Inputs.Files;

namespace Massif.Mis.Edge.Tests.Inputs.Files;

/// <summary>The files that had one path are read in the order in which they had it.</summary>
public sealed class FileOrderTests : IDisposable
{
    private static readonly DateTime Midnight = new(2026, 1, 1, 0, 0, 0, DateTimeKind.Utc);

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-order-").FullName;

    private string Log => Path.Combine(_directory, "app.log");

    [Fact]
    public void Rotations_during_a_look_keep_the_order()
    {
        var time = new InterruptingTime();
        using var files = new FileList(new("logs") { Paths = [new(Log)] }, new(0, new MessageSink(), time));
        Write(1);
        files.Look(isFirst: true);
        Rotate(1);
        Rotate(2);
        time.Next = () => // The third file is listed already.
        {
            Rotate(3);
            Rotate(4);
        };
        files.Look(isFirst: false);
        Assert.Null(time.Next);
        files.Look(isFirst: false);

        var order = new List<long>();
        for (var file = files.Files.Single(one => one.Length == 5); file is not null; file = file.Previous) order.Insert(0, file.Length);
        Assert.Equal([1, 2, 3, 4, 5], order);
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    /// <summary>Writes a file whose length is its number.</summary>
    private void Write(int number)
    {
        File.WriteAllText(Log, new string('\n', number));
        File.SetLastWriteTimeUtc(Log, Midnight.AddSeconds(number));
    }

    private void Rotate(int number)
    {
        File.Move(Log, $"{Log}.{number}");
        Write(number + 1);
    }

    /// <summary>Does something in the middle of a look, which reads the clock for each new file.</summary>
    private sealed class InterruptingTime : TimeProvider
    {
        public Action? Next { get; set; }

        public override long GetTimestamp()
        {
            (var now, Next) = (Next, null);
            now?.Invoke();
            return 0;
        }
    }
}
