using Massif.Hosting.Clustering;

namespace Massif.Hosting.Tests;

public sealed class PairClusterTests
{
    [Fact]
    public async Task Either_machine_restarts_alone_and_both_form_one_cluster_again()
    {
        await using var keys = new TestCluster();
        TestCluster.Machine[] machines = [keys.NewMachine("one"), keys.NewMachine("two")];
        Running[] pair = [new(machines, 0, keys.Log), new(machines, 1, keys.Log)];
        try
        {
            await TogetherAsync();
            for (var i = 0; i < 2; i++)
            {
                await pair[i].DisposeAsync();
                if (i == 0) await Wait.UntilAsync(() => pair[1].Cluster.IsUnreachable);
                pair[i] = new(machines, i, keys.Log);
                await TogetherAsync();
            }
        }
        finally
        {
            foreach (var machine in pair) await machine.DisposeAsync();
        }

        Task TogetherAsync()
        {
            var number = Nonces.Next();
            return Wait.UntilAsync(() =>
            {
                foreach (var machine in pair) machine.Cluster.Send(new(1, number, default));
                return pair.All(machine => machine.Heard == number && machine.Cluster is { IsComplete: true, IsUnreachable: false });
            });
        }
    }

    private sealed class Running : IAsyncDisposable
    {
        private readonly CancellationTokenSource _stop = new();
        private readonly Task _task;

        public Running(TestCluster.Machine[] machines, int index, TestCluster.Lines log)
        {
            var (own, other) = (machines[index], machines[1 - index]);
            Cluster = new(
                new(index + 1, own.Listed.Address, other.Listed, true), own.Certificate(), one => Heard = one.Number, () => { }, log);
            _task = Task.Run(() => Cluster.RunAsync(_stop.Token));
        }

        public PairCluster Cluster { get; }

        public ulong Heard { get; private set; }

        public async ValueTask DisposeAsync()
        {
            if (_task.IsCompletedSuccessfully) return;
            await _stop.CancelAsync();
            await _task;
            _stop.Dispose();
        }
    }
}
