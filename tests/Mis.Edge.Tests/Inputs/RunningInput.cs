using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs;

/// <summary>An input that runs until it is stopped or killed. It can be started again after each failure, as by its edge.</summary>
internal sealed class RunningInput : IAsyncDisposable
{
    private readonly CancellationTokenSource _cancel = new();
    private readonly Task _running;

    public RunningInput(
        InputOptions options, IInputSink sink, string state, TimeProvider? time = null, bool restarts = false,
        Func<Domain.ContainerRecord, Domain.SignedRecord>? sign = null, Func<string, string?>? guard = null, bool hasCores = false)
    {
        var context = new InputContext(0, sink, time ?? new ForwardTime()) { StateDirectory = state, Gaps = Gaps, Sign = sign };
        Input = options.Create(context with { FileGuard = guard, HasCores = hasCores });
        if (!restarts) Input.Open();
        _running = Task.Run(() => restarts ? RunWithRestartsAsync() : Input.RunAsync(_cancel.Token));
    }

    public IInput Input { get; }

    public InputGaps Gaps { get; } = new();

    public async ValueTask DisposeAsync()
    {
        await _cancel.CancelAsync();
        await _running.WaitAsync(Wait.Hang);
        Input.Dispose();
        _cancel.Dispose();
    }

    private async Task RunWithRestartsAsync()
    {
        while (!_cancel.IsCancellationRequested)
        {
            try
            {
                Input.Open();
                await Input.RunAsync(_cancel.Token);
            }
            catch (IOException)
            {
                await RealTime.PassAsync(TimeSpan.FromMilliseconds(20), because: "the supervisor pauses before a restart");
            }
        }
    }
}

/// <summary>Reads gaps.</summary>
internal static class GapTexts
{
    /// <summary>Takes those that wait, and returns their texts.</summary>
    public static List<string> Texts(this InputGaps gaps)
    {
        var texts = new List<string>();
        gaps.PassOn(gap =>
        {
            texts.Add(gap.Text);
            return true;
        });
        return texts;
    }
}

/// <summary>The clock of the system, which a test can set forward.</summary>
internal sealed class ForwardTime : TimeProvider
{
    private long _ahead;

    public TimeSpan ExtendsFrom { get; set; } = TimeSpan.FromSeconds(5);

    public override long GetTimestamp() => System.GetTimestamp() + Interlocked.Read(ref _ahead);

    /// <summary>Extends long timeouts: a stop waits only so long for its position to reach a busy disk.</summary>
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        base.CreateTimer(callback, state, dueTime >= ExtendsFrom ? Wait.Hang : dueTime, period);

    public void Forward(TimeSpan time) => Interlocked.Add(ref _ahead, (long)(time.TotalSeconds * TimestampFrequency));
}
