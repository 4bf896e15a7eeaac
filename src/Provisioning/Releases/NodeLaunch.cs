using System.Diagnostics;
using System.Runtime.InteropServices;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Provisioning;

/// <summary>What a warden wants to start.</summary>
/// <param name="ReleaseDirectory">The installation, such as <see cref="ReleaseSigner.RunningDirectory"/>.</param>
/// <param name="Policy">The section <c>releases</c> of the newest description.</param>
/// <param name="WardenDirectory">Has the signed lists and the accepted configuration. The first start pins the configuration.</param>
/// <param name="Role">The node's role.</param>
/// <param name="NodeFile">Its <c>node.yaml</c>.</param>
public sealed record LaunchRequest(string ReleaseDirectory, ReleasePolicy? Policy, string WardenDirectory, NodeRole Role, string NodeFile)
{
    /// <summary>Gets the names of the warden's variables that the node gets too, such as <c>AWS_SECRET_ACCESS_KEY</c>.</summary>
    public IReadOnlyList<string> PassEnvironment { get; init; } = [];

    /// <summary>Gets whether the node runs as the same user as the warden.</summary>
    public bool SharesUser { get; init; }

    /// <summary>Gets the warden's environment.</summary>
    public LaunchEnvironment Environment { get; init; } = LaunchEnvironment.Current;
}

/// <summary>A verified way to start a node. Prepare a new one for each start.</summary>
/// <param name="Release">The release.</param>
/// <param name="Program">The full path of the executable.</param>
/// <param name="Arguments">Its arguments.</param>
/// <param name="Environment">The complete environment.</param>
/// <param name="ConfigurationDigest">See <see cref="ConfigurationPins.Digest"/>.</param>
/// <param name="Warnings">What the verification cannot guarantee.</param>
public sealed record NodeLaunch(
    VerifiedRelease Release,
    string Program,
    IReadOnlyList<string> Arguments,
    IReadOnlyDictionary<string, string> Environment,
    string ConfigurationDigest,
    IReadOnlyList<string> Warnings)
{
    internal const string Assembly = "massif.dll";

    /// <summary>Verifies the release, the environment and the configuration. The launch is null if and only if there are errors.</summary>
    public static (NodeLaunch? Launch, IReadOnlyList<string> Errors) Prepare(LaunchRequest request)
    {
        var (release, releaseErrors) = ReleaseVerifier.Verify(request.ReleaseDirectory, request.Policy, request.WardenDirectory);
        List<string> errors = [.. releaseErrors];
        try
        {
            var environment = request.Environment.Build(request.PassEnvironment, errors);
            var pins = new ConfigurationPins(request.NodeFile);
            errors.AddRange(pins.Errors(request.WardenDirectory));
            if (release is null || errors.Count > 0) return (null, errors);
            if (pins.Changes(request.WardenDirectory) is null) pins.Accept(request.WardenDirectory);
            string[] line = [.. ProgramOf(release), YamlMap.Word(request.Role), "-c", Path.GetFullPath(request.NodeFile)];
            string[] shared = request.SharesUser ? ["the node runs as its warden's user, so it can change whatever the warden can"] : [];
            return (new(release, line[0], line[1..], environment, pins.Digest, [.. release.Warnings, .. shared]), []);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return (null, [.. errors, error.Message]);
        }
    }

    /// <summary>Describes a child process that inherits no variable.</summary>
    public ProcessStartInfo ToStartInfo(params IEnumerable<string> moreArguments)
    {
        var start = new ProcessStartInfo(Program, Arguments.Concat(moreArguments));
        start.Environment.Clear();
        foreach (var (name, value) in Environment) start.Environment[name] = value;
        return start;
    }

    private static string[] ProgramOf(VerifiedRelease release)
    {
        var dotnet = Path.GetFullPath("../../../dotnet", RuntimeEnvironment.GetRuntimeDirectory());
        return release.List.IsSelfContained || !File.Exists(dotnet)
            ? [Path.Combine(release.Directory, "massif")]
            : [dotnet, Path.Combine(release.Directory, Assembly)];
    }
}
