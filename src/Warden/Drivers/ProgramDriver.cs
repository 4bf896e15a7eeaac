using System.Diagnostics;
using System.Globalization;
using Massif.Provisioning;

namespace Massif.Warden;

/// <summary>Runs the node through the operator's program, with the verbs <c>run</c>, <c>stop</c>, <c>keep</c> and <c>discard</c>.</summary>
internal sealed class ProgramDriver(WardenOptions options) : INodeDriver
{
    private readonly ChildRunner _child = new(options);

    public Task<int> RunAsync(NodeLaunch launch, Instance instance, Action started, CancellationToken stop)
    {
        var start = Describe(instance, ["run", launch.Program, .. launch.Arguments]);
        foreach (var (name, value) in launch.Environment) start.Environment[name] = value;
        start.Environment["MASSIF_RELEASE"] = launch.Release.Directory;
        return _child.RunAsync(start, started, () => Subprocess.CallAsync(Describe(instance, "stop")), stop);
    }

    public async Task StopAsync(Instance instance)
    {
        await Subprocess.CallAsync(Describe(instance, "stop"));
        await _child.KillLeftoverAsync();
    }

    public Task RetireAsync(Instance instance, bool keep) => Subprocess.CallAsync(Describe(instance, keep ? "keep" : "discard"));

    private ProcessStartInfo Describe(Instance instance, params string[] arguments)
    {
        var start = new ProcessStartInfo(options.Program!, arguments) { WorkingDirectory = options.Data };
        start.Environment.Clear();
        foreach (var name in options.PassEnvironment) start.Environment[name] = Environment.GetEnvironmentVariable(name);
        start.Environment["PATH"] = "/usr/sbin:/usr/bin:/sbin:/bin";
        start.Environment["MASSIF_NODE"] = options.Id;
        start.Environment["MASSIF_NODE_DIRECTORY"] = options.NodeDirectory;
        start.Environment["MASSIF_INSTANCE"] = instance.Since.ToString(CultureInfo.InvariantCulture);
        start.Environment["MASSIF_IMAGE"] = instance.Image ?? "";
        return start;
    }
}
