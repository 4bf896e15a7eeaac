using System.Security.Cryptography;
using System.Text;
using Massif.Domain;
using Massif.Hosting;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Edge.Tests;

/// <summary>An input of a running edge learns that its messages are in the files of the spool.</summary>
public sealed class DurableNodeTests : IDisposable
{
    private readonly FreePorts _ports = new();
    private readonly MadeDomain _made;

    public DurableNodeTests()
    {
        _made = new(options => options with { Address = OwnAddress.Value.ToString(), PickPort = _ports.Next });
        _ports.Dispose();
    }

    [Fact]
    public async Task The_task_ends_when_the_message_is_in_the_spool_and_is_cancelled_after_the_stop()
    {
        var file = _made.Node("edge1");
        var text = await File.ReadAllTextAsync(file);
        var inputs = text.IndexOf("  syslog:\n", StringComparison.Ordinal);
        await File.WriteAllTextAsync(file, text[..inputs] + "  asking:\n    - {name: asker}\n");
        AskerOptions? asker = null;
        var (config, errors) = NodeConfig.Load(
            file, (section, _) => EdgeOptions.Read(section, [new("asking", Protocol: null, (name, _) => asker = new(name))]));
        Assert.Empty(errors);
        using var _ = config;
        await using (await NodeHost.StartAsync(
            "edge1", (actors, _) => EdgeNode.StartAsync(config!, actors, NullLogger.Instance), NullLogger.Instance))
        {
            await asker!.Done.Task.WaitAsync(Wait.Hang);
            var spool = Directory.EnumerateFiles(config!.Options.DataDirectory, "spool_*").Select(ReadShared);
            Assert.Contains(asker.Text, string.Concat(spool), StringComparison.Ordinal);
        }

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => asker.Sink!.MessagesDurable(0).WaitAsync(Wait.Hang));
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => asker.Sink!.Durable(1).WaitAsync(Wait.Hang));
    }

    public void Dispose() => _made.Dispose();

    private static string ReadShared(string file)
    {
        using var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        var bytes = new byte[stream.Length];
        stream.ReadExactly(bytes);
        return Encoding.Latin1.GetString(bytes);
    }

    private sealed record AskerOptions(string Name) : InputOptions(Name), IInputFactory
    {
        public string Text { get; } = Convert.ToBase64String(RandomNumberGenerator.GetBytes(15));

        public TaskCompletionSource Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public IInputSink? Sink { get; private set; }

        public IInput Create(InputContext context)
        {
            Sink = context.Sink;
            return new Asker(this, context);
        }
    }

    private sealed class Asker(AskerOptions options, InputContext context) : IInput
    {
        public void Open()
        {
        }

        public async Task RunAsync(CancellationToken cancel)
        {
            await context.Sink.Message(context.Number, Encoding.ASCII.GetBytes(options.Text), peer: null);
            await context.Sink.MessagesDurable(context.Number);
            options.Done.TrySetResult();
            await Task.Delay(Timeout.Infinite, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        public void Dispose()
        {
        }
    }
}
