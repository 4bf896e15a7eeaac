using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Settings;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Inputs.StandardInput;

/// <summary>Reads lines from the standard input of the edge. When it ends, the edge goes on with its other inputs.</summary>
/// <param name="options">The settings.</param>
/// <param name="context">The input.</param>
/// <param name="open">Opens the stream.</param>
internal sealed partial class StandardInputReader(StandardInputOptions options, InputContext context, Func<Stream> open) : IInput
{
    /// <summary>The memory for reading, in bytes.</summary>
    public const int BufferBytes = 2 * LineReader.WindowBytes;

    private readonly MessageFacts _facts = options.Facts;
    private Stream? _stream;
    private LineReader? _lines;
    private Task? _reading;
    private byte[]? _message; // Kept until the sink has accepted it.
    private bool _hasFailed;

    public void Open()
    {
        _stream ??= open();
        _lines ??= new(_stream, options.Messages.BytesMax);
    }

    public async Task RunAsync(CancellationToken cancel)
    {
        try
        {
            if (!_hasFailed) await ReadAsync(_lines!, cancel);
            await Task.Delay(Timeout.Infinite, cancel);
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            // What the other program writes from now on stays in the pipe.
        }
    }

    public void Dispose()
    {
        if (_reading is not { IsCompleted: false }) _lines?.Dispose(); // A decoder must not be freed during a read.
        _stream?.Dispose();
    }

    private async Task ReadAsync(LineReader lines, CancellationToken cancel)
    {
        try
        {
            while (true)
            {
                // A read of the standard input cannot be canceled. After a failed run the next one waits for the same read.
                if (_reading is not null) await _reading.WaitAsync(cancel);
                _reading = null;
                while ((_message ??= lines.TryTake(out var line) ? line.ToArray() : null) is { } message)
                {
                    await context.Sink.Message(context.Number, message, peer: null, _facts);
                    _message = null;
                }

                if (lines.HasEnded) break;
                _reading = Task.Run(lines.Fill, CancellationToken.None);
            }

            LogEnd(context.Logger, options.Name);
        }
        catch (LogFileException broken)
        {
            _hasFailed = true;
            LogFailure(context.Logger, options.Name, broken.Message);
            context.Gaps.Add(new($"an unknown number of lines may be lost: {broken.Message}"));
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "{Input}: {Reason}")]
    private static partial void LogFailure(ILogger logger, string input, string reason);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Input}: reached the end of standard input")]
    private static partial void LogEnd(ILogger logger, string input);
}
