using System.Net;
using Massif.Configuration;
using YamlDotNet.RepresentationModel;
using Node = YamlDotNet.RepresentationModel.YamlNode;

namespace Massif.Admin;

/// <summary>Adapts a <c>node.yaml</c> or <c>console.yaml</c> to the chart's pods, whose addresses are not known in advance.</summary>
internal static class PodSettings
{
    public const int AgentPort = 2515;

    public static string OfNode(string file, IReadOnlyList<IPEndPoint> exposed, bool addAgents) => Edit(file, root =>
    {
        foreach (var (key, value) in root.AllNodes.OfType<YamlMappingNode>().SelectMany(map => map.Children).ToList())
        {
            if (key.ToString() is "listen" or "api_listen" or "address" && value is YamlScalarNode { Value: { } text } scalar
                && IPEndPoint.TryParse(text, out var address) && exposed.Contains(address))
                scalar.Value = OnAny(address);
        }

        if (!addAgents) return;
        Node listener = new YamlMappingNode { { "name", "agents" }, { "listen", OnAny(new(IPAddress.Any, AgentPort)) } };
        ((YamlMappingNode)root["edge"]).Children["agents"] = new YamlSequenceNode(listener);
    });

    public static string OfConsole(string file, IPEndPoint listen) => Edit(file, root =>
    {
        root.Children["listen"] = OnAny(listen);
        if (!root.Children.ContainsKey("certificate")) root.Children.TryAdd("host_name", "localhost"); // For kubectl port-forward.
    });

    private static string OnAny(IPEndPoint address) =>
        new HostPort(address.AddressFamily == IPAddress.Any.AddressFamily ? "0.0.0.0" : "::", address.Port).ToString();

    private static string Edit(string file, Action<YamlMappingNode> edit)
    {
        using var input = File.OpenText(file);
        using var output = new StringWriter();
        var stream = new YamlStream();
        stream.Load(input);
        var root = (YamlMappingNode)stream.Documents[0].RootNode;
        root.Children["data"] = "/data/data"; // Below the volume's root, which the node's user does not own.
        edit(root);
        stream.Save(output, assignAnchors: false);
        return output.ToString();
    }
}
