using System.Globalization;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Inputs;

/// <summary>Takes the losses of inputs to the host.</summary>
internal interface ILossSink
{
    /// <summary>
    /// Tells the host of a loss or gap; false if the caller must try again later. While the spool is full this is always false, because one
    /// event per second would exceed its limit.
    /// </summary>
    bool TryPostLoss(EdgeInput loss);

    /// <summary>Returns how many datagrams of an input were accepted since the start.</summary>
    long AcceptedDatagrams(int input);

    /// <summary>
    /// Completes when all losses and datagrams of an input so far are durable. It is cancelled if the host ends before.
    /// </summary>
    Task LossesDurable(int input);
}

/// <summary>Reports the losses of one input as events (guarantee G8), if need be after the next start.</summary>
/// <remarks>
/// What is not durable at a stop is noted in the name of an empty file, <c>INPUT.lost-LOST-UNWRITTEN</c>. A full disk usually has room for
/// that. One thread at a time calls the methods.
/// </remarks>
/// <param name="number">The number of the input.</param>
/// <param name="name">Its name.</param>
/// <param name="sink">Takes the losses.</param>
/// <param name="directory">The directory for the file.</param>
/// <param name="logger">The log of the node.</param>
internal sealed partial class InputLosses(int number, string name, ILossSink sink, string directory, ILogger logger)
{
    private readonly List<string> _notes = []; // Of earlier runs.
    private (IInput? Input, long Lost) _seen;
    private long _lost;
    private long _posted;
    private Tally _noted;
    private Tally _durable;
    private (Task Answer, Tally Tally)? _asked;

    /// <summary>Gets the gaps of the input.</summary>
    public InputGaps Gaps { get; } = new();

    private Tally Posted => new(_posted, sink.AcceptedDatagrams(number) + (Gaps.IsEmpty ? _noted.Datagrams : 0));

    /// <summary>Takes what the last stop has noted.</summary>
    public void Restore()
    {
        OnDisk(() => _notes.AddRange(Directory.CreateDirectory(directory).GetFiles($"{name}.lost-*").Select(file => file.FullName)));
        foreach (var note in _notes)
        {
            if (Path.GetExtension(note).Split('-') is [_, var lost, var unwritten])
                _noted = new(_noted.Lost + Number(lost), _noted.Datagrams + Number(unwritten));
        }

        _lost += _noted.Lost;
        if (_noted.Datagrams > 0)
            Gaps.Add(new($"up to {_noted.Datagrams} messages may be lost: they were not written to disk before the last shutdown"));
    }

    /// <summary>Reports what is new.</summary>
    /// <param name="input">The input. Each turn of a pair has another one, which counts from 0.</param>
    public void Report(IInput input)
    {
        var lost = input.Lost;
        _lost += Math.Max(0, lost - (_seen.Input == input ? _seen.Lost : 0));
        _seen = (input, lost);
        if (_lost > _posted && sink.TryPostLoss(new(EdgeInputKind.Lost, InputNumber: number, Count: _lost - _posted))) _posted = _lost;
        Gaps.PassOn(gap => sink.TryPostLoss(EdgeInput.OfGap(number, gap)));
        TakeAnswer();
        if (_asked is null) Ask();
    }

    /// <summary>Reports the last losses, because the node stops. What is not durable in time is logged and noted.</summary>
    /// <param name="input">The input, which has ended.</param>
    /// <param name="limit">Ends the wait for the disk.</param>
    public async Task EndAsync(IInput input, CancellationToken limit)
    {
        await WaitAsync();
        Report(input);
        await WaitAsync();
        var left = new Tally(_lost - _durable.Lost, sink.AcceptedDatagrams(number) + _noted.Datagrams - _durable.Datagrams);
        if (left == default) return;
        if (left.Lost > 0) LogLost(logger, name, left.Lost);
        if (left.Datagrams > 0) LogUnwritten(logger, name, left.Datagrams);
        var note = Path.Combine(directory, string.Create(CultureInfo.InvariantCulture, $"{name}.lost-{left.Lost}-{left.Datagrams}"));
        _notes.Remove(Path.GetFullPath(note));
        OnDisk(() =>
        {
            File.WriteAllBytes(note, []);
            _notes.ForEach(File.Delete);
        });

        async Task WaitAsync()
        {
            if (_asked is { } asked) await asked.Answer.WaitAsync(limit).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            TakeAnswer();
        }
    }

    private static long Number(string text) => long.TryParse(text, CultureInfo.InvariantCulture, out var value) ? value : 0;

    private void Ask()
    {
        var posted = Posted; // Before the question, which covers only what came before it.
        if (posted != _durable) _asked = (sink.LossesDurable(number), posted);
    }

    private void TakeAnswer()
    {
        if (_asked is not { Answer.IsCompleted: true } asked) return;
        _asked = null;
        if (asked.Answer.IsCompletedSuccessfully) _durable = asked.Tally;
        if (_durable.Lost < _noted.Lost || _durable.Datagrams < _noted.Datagrams) return;
        OnDisk(() => _notes.ForEach(File.Delete));
        _notes.Clear();
    }

    private void OnDisk(Action action)
    {
        try
        {
            action();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            LogFailure(logger, name, failure.Message);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "listener {Listener} lost {Count} messages; the loss report could not be written before shutdown")]
    private static partial void LogLost(ILogger logger, string listener, long count);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "listener {Listener}: up to {Count} messages may be lost because they were not written to disk before shutdown")]
    private static partial void LogUnwritten(ILogger logger, string listener, long count);

    [LoggerMessage(Level = LogLevel.Warning, Message = "listener {Listener} cannot save its loss counters: {Reason}")]
    private static partial void LogFailure(ILogger logger, string listener, string reason);

    /// <summary>Lost messages and accepted datagrams, both with those that the last stop has noted.</summary>
    private readonly record struct Tally(long Lost, long Datagrams);
}
