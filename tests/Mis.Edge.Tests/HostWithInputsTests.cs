using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Edge.Tests;

/// <summary>What the inputs learn from the host at the end of a turn.</summary>
public sealed class HostWithInputsTests
{
    [Fact]
    public void A_dropped_connection_is_closed_before_any_question_is_answered()
    {
        var steps = new List<string>();
        using var host = new HostWithInputs(new DroppingHost(steps), new(), new(), new(NullLogger.Instance, () => ""));
        host.Open([new ClosingOptions(steps)], "", () => true, NullLogger.Instance);
        host.EndTurn();
        Assert.Equal(["closed 7", "answers"], steps);
    }

    private sealed record ClosingOptions(List<string> Steps) : InputOptions("relp"), IInputFactory
    {
        public IInput Create(InputContext context) => new ClosingInput(Steps);
    }

    private sealed class ClosingInput(List<string> steps) : IInput
    {
        public void Open()
        {
        }

        public Task RunAsync(CancellationToken cancel) => Task.CompletedTask;

        public void Close(long connection) => steps.Add($"closed {connection}");

        public void Dispose()
        {
        }
    }

    private sealed class DroppingHost(List<string> steps) : IInputHost
    {
        private readonly Queue<long> _dropped = new([7]);

        public bool Accepts => true;

        public Instant? NextDeadline => null;

        public void Step(in EdgeInput input, in ClockReading now) => throw new NotSupportedException();

        public void OnDeadline(in ClockReading now) => throw new NotSupportedException();

        public void Flush(in ClockReading now) => throw new NotSupportedException();

        public void EndTurn(in ClockReading now)
        {
        }

        public bool TryTakeDropped(out long connection) => _dropped.TryDequeue(out connection);

        public bool TryTakeDurable(out long question)
        {
            steps.Add("answers");
            question = 0;
            return false;
        }
    }
}
