using Massif.Mis.Edge.Inputs;

namespace Massif.Mis.Edge.Tests.Inputs.Containers;

/// <summary>An input that is started again after each failure, as by its edge.</summary>
internal sealed class SupervisedInput : IAsyncDisposable
{
    private readonly CancellationTokenSource _cancel = new();
    private readonly Task _running;

    public SupervisedInput(InputOptions options, IInputSink sink, string state)
    {
        Input = options.Create(new(0, sink, TimeProvider.System) { StateDirectory = Path.Combine(state, "state"), Gaps = Gaps });
        _running = Task.Run(RunAsync);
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

    private async Task RunAsync()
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
                await Task.Delay(20); // As the supervisor pauses.
            }
        }
    }
}
