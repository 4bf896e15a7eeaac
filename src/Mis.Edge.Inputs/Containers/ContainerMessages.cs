using System.Buffers;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Settings;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Inputs.Containers;

/// <summary>Passes on the new lines of a container, joined for each source if the input has <c>multiline</c>.</summary>
/// <remarks>The position moves only when a message is passed on, so the engine repeats an unfinished one after a restart.</remarks>
internal sealed class ContainerMessages(FollowedContainer followed, ContainersOptions options, InputContext context, InputOrigins origins)
{
    // How far the position may be ahead of an unfinished message. It is less than what LogPosition.Since goes back.
    private const long LeadNanosecondsMax = 3_000_000_000;

    private static readonly TimeSpan QuietAfter = TimeSpan.FromSeconds(1);

    private readonly Repetition[] _repetitions = [new(followed.Position.Output), new(followed.Position.Error)];
    private readonly Unfinished?[] _unfinished = new Unfinished?[2];
    private readonly (long Setbacks, UInt128 Origin)?[] _origins = new (long, UInt128)?[2];

    /// <summary>Waits for a read of the log. If that takes a while, the unfinished messages are complete.</summary>
    public async Task<int> WaitAsync(Task<int> read)
    {
        if (_unfinished is [null, null]) return await read;
        await ((Task)read).WaitAsync(QuietAfter, context.Time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!read.IsCompleted) await FlushAsync();
        return await read;
    }

    /// <summary>Takes the next line.</summary>
    /// <param name="line">The line.</param>
    /// <param name="open">Where it ends, if the log has ended without a line break.</param>
    public async ValueTask AddAsync(LogLine line, OpenLine? open = null)
    {
        var source = line.Source;
        if (_repetitions[source].Contains(line.Time))
        {
            Move(followed.Position, open);
            return;
        }

        if (_unfinished[source] is { } last
            && (last.Text.WrittenCount + line.Text.Length > options.Messages.BytesMax || options.Lines!.IsFirst(line.Text)))
            await FlushAsync(source);
        var before = _unfinished[source]?.End ?? followed.Position.Of(source);
        var after = before.After(line.Time ?? before.Time);
        if (options.Lines is null)
        {
            var position = followed.Position.With(source, after);
            await PassAsync(line.Text, line.Time, MarkOf(position, source));
            Move(position, open);
            return;
        }

        var message = _unfinished[source] ??= new(line.Time);
        message.Text.Write(line.Text);
        message.Text.Write("\n"u8);
        message.End = after;
        if (open is not null || line.Text.Length > options.Messages.BytesMax) await FlushAsync(source, open);
    }

    /// <summary>Passes on the unfinished messages, the older one first.</summary>
    public async ValueTask FlushAsync()
    {
        var older = _unfinished[1]?.Time < _unfinished[0]?.Time ? 1 : 0;
        await FlushAsync(older);
        await FlushAsync(1 - older);
    }

    private async ValueTask FlushAsync(int source, OpenLine? open = null)
    {
        if (_unfinished[source] is not { } message) return;
        var position = followed.Position.With(source, message.End);
        if (_unfinished[1 - source] is { } other && message.End.Time - other.Time > LeadNanosecondsMax)
        {
            position = position.With(1 - source, other.End);
            await PassAsync(other.ToArray(), other.Time, MarkOf(position, 1 - source));
            _unfinished[1 - source] = null;
        }

        await PassAsync(message.ToArray(), message.Time, MarkOf(position, source));
        _unfinished[source] = null;
        Move(position, open);
    }

    // In one step, because the position is saved meanwhile.
    private void Move(LogPosition position, OpenLine? open) => followed.Position = open is { } line ? position.With(line) : position;

    private SourceMark MarkOf(LogPosition after, int source)
    {
        var setbacks = after.SetbacksOf(source);
        if (_origins[source]?.Setbacks != setbacks)
            _origins[source] = (setbacks, origins.Of(FormattableString.Invariant($"{followed.Container.Id} {source} {setbacks}")));
        return new(_origins[source]!.Value.Origin, after.Of(source).Number);
    }

    private async ValueTask PassAsync(byte[] text, long? time, SourceMark mark)
    {
        if (text.Length == 0) return;
        var facts = ContainerLog.FactsOf(followed.Container) with { Time = time };
        await context.PassAsync(text, options.Messages.BytesMax, time is null ? default : mark, facts); // Only a time identifies a line.
    }

    private sealed class Unfinished(long? time)
    {
        public long? Time => time;

        public ArrayBufferWriter<byte> Text { get; } = new();

        public SourcePosition End { get; set; }

        public byte[] ToArray() => Text.WrittenSpan.Trim((byte)'\n').ToArray();
    }
}
