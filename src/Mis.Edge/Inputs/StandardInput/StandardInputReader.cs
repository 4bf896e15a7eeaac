using Massif.Get.Parsers;
using Massif.Mis.Edge.Inputs.Files;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Inputs.StandardInput;

/// <summary>Reads lines from the standard input of the edge. When it ends, the edge goes on with its other inputs.</summary>
/// <param name="options">The settings.</param>
/// <param name="context">The input.</param>
/// <param name="open">Opens the stream.</param>
internal sealed partial class StandardInputReader(StandardInputOptions options, InputContext context, Func<Stream> open) : IInput
{
    /// <summary>The memory for reading, in bytes.</summary>
    public const int BufferBytes = 2 * MessageOptions.BytesLimitMax;

    private readonly MessageCutter _cutter = new(options.Messages.BytesMax, lines: null);
    private readonly MessageFacts _facts = options.Facts;
    private readonly byte[] _buffer = new byte[BufferBytes];
    private Stream? _stream;
    private Task<int>? _reading;
    private int _length;
    private bool _skips;
    private bool _hasEnded;

    public void Open() => _stream ??= open();

    public async Task RunAsync(CancellationToken cancel)
    {
        try
        {
            while (true)
            {
                await TakeAsync();
                if (_hasEnded) break;
                // A read of the standard input cannot be cancelled. After a failed run the next one waits for the same read.
                _reading ??= Task.Run(() => _stream!.Read(_buffer, _length, _buffer.Length - _length), CancellationToken.None);
                var read = await _reading.WaitAsync(cancel);
                _reading = null;
                _length += read;
                _hasEnded = read == 0;
            }

            LogEnd(context.Logger, options.Name);
            await Task.Delay(Timeout.Infinite, cancel);
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            // What the other program writes from now on stays in the pipe.
        }
    }

    public void Dispose() => _stream?.Dispose();

    private async Task TakeAsync()
    {
        var at = 0;
        var end = _hasEnded ? FileEnd.Final : FileEnd.Open;
        try
        {
            while (_cutter.TryTake(_buffer.AsSpan(0, _length), at, _skips, end, out var part))
            {
                if (part.Length > 0)
                    await context.Sink.Message(context.Number, _buffer.AsSpan(at, part.Length).ToArray(), peer: null, _facts);
                (at, _skips) = (part.End, part.Skips);
            }
        }
        finally
        {
            _buffer.AsSpan(at, _length - at).CopyTo(_buffer);
            _length -= at;
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{Input}: reached the end of standard input")]
    private static partial void LogEnd(ILogger logger, string input);
}
