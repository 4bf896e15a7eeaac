using System.Text;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs.Containers;

/// <summary>The input with a real engine. The other tests use one that can be made to fail.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class PodmanTests
{
    [ToolFact("podman", asRoot: true, also: "busybox")]
    public async Task The_log_and_the_life_cycle_of_a_real_container_are_read()
    {
        using var directory = new TemporaryDirectory();
        await using var podman = await OwnPodman.StartAsync(directory.Path);
        await podman.ImportAsync();
        var sink = new MessageSink();
        var options = new ContainersOptions("containers") { Socket = podman.Socket };
        await using var input = new RunningInput(options, sink, Path.Combine(directory.Path, "state"), restarts: true);
        await Wait.UntilAsync(() => File.Exists(Path.Combine(directory.Path, "state", "position"))); // Earlier events are not read.

        await podman.StartContainerAsync("web", "echo one; echo two >&2; exec /busybox sleep 3600");
        await SeeAsync("container web: create", "container web: start", "one", "two");
        await podman.RunAsync("kill", "web");
        await SeeAsync("container web: die, exit code 137");
        await podman.RunAsync("rm", "web");
        await SeeAsync("container web: remove");

        var known = Assert.Single(sink.Messages, message => message.Bytes.AsSpan().SequenceEqual("one"u8)).Known!;
        Assert.Equal("shop", Encoding.UTF8.GetString(known.App.Span));
        Assert.Equal(["web", OwnPodman.Image], known.Labels.Take(2).Select(label => Encoding.UTF8.GetString(label.Value.Span)));

        Task SeeAsync(params string[] texts) =>
            Wait.UntilAsync(() => Task.FromResult(!texts.Except(sink.Texts).Any()), () => string.Join(" | ", sink.Texts));
    }
}
