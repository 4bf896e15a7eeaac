namespace Massif.Mis.Edge.Inputs;

/// <summary>Runs an input that is added to a running node, and opens it again after a failure.</summary>
internal sealed class AddedInput : IAsyncDisposable
{
    private static readonly TimeSpan Backoff = TimeSpan.FromSeconds(2);

    private readonly CancellationTokenSource _stop = new(), _stopReports = new();
    private readonly Task _run, _reports;

    public AddedInput(string name, EdgeInputs input)
    {
        var services = input.Services().ToList();
        (Input, _reports, _run) = (input, services[0].RunAsync(_stopReports.Token), RunAsync(name, services[1].RunAsync));
    }

    public EdgeInputs Input { get; }

    /// <summary>Gets the input's number, unless it is a listener.</summary>
    public int? Reader { get; init; }

    public string? Error { get; private set; }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _run;
        await _stopReports.CancelAsync();
        await _reports.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Input.Dispose();
        _stop.Dispose();
        _stopReports.Dispose();
    }

    private async Task RunAsync(string name, Func<CancellationToken, Task> runOnce)
    {
        while (!_stop.IsCancellationRequested)
        {
            var run = runOnce(_stop.Token);
            await run.WaitAsync(Backoff).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!run.IsCompleted) Error = null;
            await run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (run.Exception?.InnerException is { } failure) Error = $"the input {name} failed: {failure.Message}";
            await Task.Delay(Backoff, _stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
