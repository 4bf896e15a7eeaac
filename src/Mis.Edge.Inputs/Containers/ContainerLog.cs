using System.Text;
using System.Text.Json.Serialization;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Containers;

/// <summary>How far one source of a log was read.</summary>
/// <param name="Time">The time of the last line, nanoseconds since 1970 UTC.</param>
/// <param name="Lines">How many lines with this time were read. Some engines write only whole seconds.</param>
internal readonly record struct SourcePosition(long Time, int Lines)
{
    /// <summary>
    /// Gets the number of a mark for the last line. It rises unless the time goes back, or very many lines have the same.
    /// </summary>
    [JsonIgnore]
    public long Number => Time + Lines;

    /// <summary>Returns the position after a line with a time.</summary>
    public SourcePosition After(long time) => new(time, time == Time ? Lines + 1 : 1);
}

/// <summary>How far the log of a container was read.</summary>
/// <param name="Output">The standard output, or the terminal.</param>
/// <param name="Error">The standard error. Each has its own order.</param>
/// <param name="Open">The lines without a line break that the engine can repeat; null if there are none.</param>
internal sealed record LogPosition(SourcePosition Output, SourcePosition Error, IReadOnlyList<OpenLine>? Open = null)
{
    private const int OpenLinesMax = 64; // More than a container can end within the slack.
    private const long Second = 1_000_000_000;
    private const int SlackSeconds = 5; // Lines of the two sources are written side by side.

    /// <summary>Gets the position in a log that was not read yet.</summary>
    public static LogPosition Start { get; } = new(default, default);

    /// <summary>Gets how often the number of the standard output has not risen. Each time, its messages get another origin.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long OutputSetbacks { get; init; }

    /// <summary>Gets the same for the standard error.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long ErrorSetbacks { get; init; }

    /// <summary>Gets the second from which on the engine is asked.</summary>
    [JsonIgnore]
    public long Since => Repeated.Select(line => line.Place.Time / Second).Append(Recent).Min();

    private long Recent => Math.Max(0, (Math.Max(Output.Time, Error.Time) / Second) - SlackSeconds);

    // Such a line is recognised by its beginning, so the engine must repeat all of it or nothing.
    private IEnumerable<OpenLine> Repeated => (Open ?? []).Where(line => line.Until / Second >= Recent);

    /// <summary>Returns the position that knows one more line without a line break.</summary>
    public LogPosition With(OpenLine line) => this with { Open = [.. Repeated.Append(line).TakeLast(OpenLinesMax)] };

    /// <summary>Returns the position of a source.</summary>
    public SourcePosition Of(int source) => source == 0 ? Output : Error;

    /// <summary>Returns this position with another one for a source.</summary>
    public LogPosition With(int source, SourcePosition after)
    {
        var setbacks = SetbacksOf(source) + (after.Number > Of(source).Number ? 0 : 1);
        return source == 0
            ? this with { Output = after, OutputSetbacks = setbacks }
            : this with { Error = after, ErrorSetbacks = setbacks };
    }

    /// <summary>Returns how often the number of a source has not risen.</summary>
    public long SetbacksOf(int source) => source == 0 ? OutputSetbacks : ErrorSetbacks;
}

/// <summary>Recognises what was read before, when the engine repeats it.</summary>
/// <param name="last">The position behind it.</param>
internal sealed class Repetition(SourcePosition last)
{
    private int _seen;
    private bool _isOver;

    /// <summary>Returns whether the next line or event was read before.</summary>
    /// <param name="time">Its time, nanoseconds since 1970 UTC; null if there is none.</param>
    public bool Contains(long? time)
    {
        var isRepeated = !_isOver && (time < last.Time || (time == last.Time && _seen < last.Lines));
        if (time == last.Time) _seen++;
        // Behind the last one everything is new, even if a clock goes back.
        _isOver |= !isRepeated || (time == last.Time && _seen == last.Lines);
        return isRepeated;
    }
}

/// <summary>Reads the log of one container as it grows.</summary>
internal sealed class ContainerLog(Engine engine, ContainersOptions options, InputContext context, InputOrigins origins)
{
    /// <summary>The memory for reading, in bytes.</summary>
    public const int BufferBytes = 16 * 1024;

    private static readonly byte[] Machine = Encoding.UTF8.GetBytes(Environment.MachineName);

    private readonly EnvelopeRoom _room = new();

    /// <summary>Reads until the container has ended. Returns false if the engine does not know it any more.</summary>
    /// <param name="followed">The container, with its position.</param>
    /// <param name="cancel">Ends it.</param>
    /// <exception cref="IOException">The engine cannot read this log, or the connection is broken.</exception>
    public async Task<bool> ReadAsync(FollowedContainer followed, CancellationToken cancel)
    {
        await using var stream = await engine.LogsAsync(followed.Container.Id, followed.Position.Since, cancel);
        if (stream is null) return false;
        var cutter = new LogCutter(followed.HasTerminal, options.Messages.BytesMax, followed.Position.Open, _room);
        var messages = new ContainerMessages(followed, options, context, origins);
        var (buffer, lines) = (new byte[BufferBytes], new List<LogLine>());
        try
        {
            while (await messages.WaitAsync(stream.ReadAsync(buffer, cancel).AsTask()) is > 0 and var length)
            {
                Cut(cutter, buffer.AsSpan(0, length), lines);
                foreach (var line in lines) await messages.AddAsync(line);
                lines.Clear();
                cutter.ReturnRoom();
                if (cutter.EngineError is { } error) throw new IOException($"the container engine reported: {error}");
            }

            while (cutter.TryReadRest(out var line, out var rest)) await messages.AddAsync(line, rest);
        }
        catch (IOException) when (!cancel.IsCancellationRequested)
        {
            await messages.FlushAsync(); // The engine may never get past this place.
            throw;
        }
        finally
        {
            cutter.ReturnRoom(hasEnded: true);
        }

        await messages.FlushAsync();
        return true;
    }

    /// <summary>
    /// Returns what is known of all messages of a container. Its image selects the parsers: <c>nginx</c> for
    /// <c>docker.io/library/nginx:1.27</c>.
    /// </summary>
    public static MessageFacts FactsOf(Container container) => new()
    {
        Host = Machine,
        App = Encoding.UTF8.GetBytes(ProgramOf(container.Image)),
        Labels =
        [
            .. Label("container", container.Name),
            .. Label("image", container.Image),
            .. Label("id", container.Id),
        ],
    };

    /// <summary>Returns a label; nothing if it has no value.</summary>
    public static MessageLabel[] Label(string name, string value) => value.Length > 0 ? [MessageLabel.Of(name, value)] : [];

    public static string ProgramOf(string image)
    {
        var name = image.Split('@')[0];
        name = name[(name.LastIndexOf('/') + 1)..];
        return name.Split(':')[0];
    }

    private static void Cut(LogCutter cutter, ReadOnlySpan<byte> bytes, List<LogLine> lines)
    {
        while (cutter.TryRead(ref bytes, out var line)) lines.Add(line);
    }
}
