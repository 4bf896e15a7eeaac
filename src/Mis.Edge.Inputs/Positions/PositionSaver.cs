using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Inputs.Positions;

/// <summary>
/// Saves the position of an input after the events before it are durable in the spool. So a crash never skips events. The input reads
/// those of about a quarter of a second again, and their marks keep them from being stored twice. While the pipeline keeps one of the
/// events, the position waits for it, and the input reads on.
/// </summary>
/// <remarks>The methods are called by one thread at a time, between two messages.</remarks>
/// <param name="context">The input.</param>
internal sealed partial class PositionSaver(InputContext context)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan LongestEnd = TimeSpan.FromSeconds(5);

    private readonly StateFile _file = new(context.StateDirectory);
    private Task _saving = Task.CompletedTask;
    private long _began;
    private bool _fails;

    /// <summary>Gets the path of the file.</summary>
    public string Path => _file.Path;

    /// <summary>Gets whether the last save has ended, and was not just now.</summary>
    public bool IsFree => _saving.IsCompleted && context.Time.GetElapsedTime(_began) >= Pause;

    /// <inheritdoc cref="StateFile.Read" />
    public byte[]? Read() => _file.Read();

    /// <summary>Reads a position in JSON; null if none was saved.</summary>
    public T? Read<T>(JsonTypeInfo<T> type)
    {
        try
        {
            return Read() is { } bytes ? JsonSerializer.Deserialize(bytes, type) : default;
        }
        catch (JsonException)
        {
            throw new IOException($"{Path} is corrupt or has an unsupported version. Delete it to start from the beginning.");
        }
    }

    /// <summary>Begins to save a position. Everything before it was passed to the sink.</summary>
    public void Begin(byte[] position) => Begin(position, context.Sink.MessagesDurableLater(context.Number));

    /// <summary>Saves the last position, because the input ends. If the events are not durable in time, the old one remains.</summary>
    public async Task EndAsync(byte[] position)
    {
        Begin(position, context.Sink.MessagesDurable(context.Number)); // This also ends the wait of the position before.
        // A successor would read again what came after the old position.
        if (context.Shutdown is { } shutdown) await _saving.WaitAsync(shutdown).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _saving.WaitAsync(LongestEnd, context.Time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private void Begin(byte[] position, Task durable)
    {
        _began = context.Time.GetTimestamp();
        _saving = SaveAsync(_saving, durable, position);
    }

    private async Task SaveAsync(Task before, Task durable, byte[] position)
    {
        await before;
        try
        {
            await durable;
            _file.Write(position);
            _fails = false;
        }
        catch (OperationCanceledException)
        {
            // The edge has stopped before the events were durable, so the old position is the right one.
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            if (!_fails) LogFailure(context.Logger, Path, failure.Message);
            _fails = true;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "cannot write {File}: {Reason}. After a crash, events since the last saved position may be stored twice")]
    private static partial void LogFailure(ILogger logger, string file, string reason);
}
