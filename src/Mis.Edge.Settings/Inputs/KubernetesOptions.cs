using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Mis.Edge.Settings;

internal sealed record ApiServer(Uri Url, string? TokenFile, string? CaFile);

/// <summary>The settings of an input that reads the logs of a node's pods, or records the life cycle of a cluster's.</summary>
/// <param name="Common">The settings that the containers input has too. Names are NAMESPACE/POD/CONTAINER.</param>
/// <param name="Directory">The kubelet's log directory.</param>
/// <param name="Node">The name of this node; empty if it is unknown.</param>
/// <param name="Labels">The pod labels that events get.</param>
/// <param name="Api">The API server; null to use only the paths.</param>
internal sealed record KubernetesOptions(ContainersOptions Common, string Directory, string Node, List<string> Labels, ApiServer? Api)
    : InputOptions(Common.Name)
{
    public const int MaxLogs = 4096, MaxContainers = 50_000;

    private const string Account = "/var/run/secrets/kubernetes.io/serviceaccount/";

    /// <inheritdoc />
    public override bool HasMarks => true;

    public override NamedChannel? Channel => Common.Ledger;

    public static KubernetesOptions Read(string name, YamlMap entry)
    {
        var home = Path.GetDirectoryName(Path.GetFullPath(entry.File)) ?? "/";
        var common = ContainersOptions.ReadCommon(name, entry) with
        {
            Lines = IsMap("multiline") ? LineRule.Read(entry) : entry.Flag("multiline", true) ? LineRule.StackTraces : null,
        };
        var api = IsMap("api") ? ReadApi(entry.Map("api")!, home) : entry.Flag("api", true) ? InCluster() : null;
        if (common is { Logs: false, Ledger: null }) entry.Error("logs", "is false and there is no ledger, so there is nothing to read");
        if (common.Ledger is not null && api is null) entry.Error("ledger", "requires an API server: mount a service account, or set api");
        var node = entry.Text("node", Environment.GetEnvironmentVariable("NODE_NAME") ?? "");
        var labels = entry.Values<ReadOnlyMemory<char>>("labels", text => text.AsMemory(), "the name of a pod label", 0, 16);
        var directory = Path.GetFullPath(entry.Text("directory", "/var/log/pods"), home);
        return new(common, directory, node, [.. labels.Select(label => label.ToString())], api) { Messages = common.Messages };

        bool IsMap(string key)
        {
            var isMap = false;
            entry.Know(map => isMap = map.Map(key, required: false) is not null);
            return isMap;
        }
    }

    internal override bool ReadsFile(string path) => Common.Logs && new FilePattern(Path.Combine(Directory, "**")).Covers(path);

    private static ApiServer? InCluster() =>
        Environment.GetEnvironmentVariable("KUBERNETES_SERVICE_HOST") is [_, ..] host && File.Exists(Account + "token")
        && ushort.TryParse(Environment.GetEnvironmentVariable("KUBERNETES_SERVICE_PORT"), out var port)
            ? new(new UriBuilder("https", host, port).Uri, Account + "token", Account + "ca.crt")
            : null;

    private static ApiServer? ReadApi(YamlMap api, string home)
    {
        var url = api.Value("url", UrlOf, "an https URL, or an http URL with a loopback address");
        var (token, authority) = (FileOf("token_file"), FileOf("ca_file"));
        api.End();
        return url is null ? null : new(url, token, authority);

        string? FileOf(string key) => api.Text(key, "") is [_, ..] path ? Path.GetFullPath(path, home) : null;

        static Uri? UrlOf(string text) => Uri.TryCreate(text.TrimEnd('/') + "/", UriKind.Absolute, out var url)
            && url is { UserInfo: "" } and ({ Scheme: "https" } or { Scheme: "http", IsLoopback: true }) ? url : null;
    }
}
