using System.Xml.Linq;
using Massif.Cep;

namespace Massif.Admin;

/// <summary>Translates a BPMN 2.0 process into a Petri net: a place before each node, and one per flow into a parallel gateway.</summary>
internal sealed class BpmnReader
{
    private const int NodesMax = 1_000, FlowsMax = 2_000;
    private const string Start = "start", End = "end";

    private static readonly string[] Tasks =
        ["task", "userTask", "serviceTask", "manualTask", "scriptTask", "sendTask", "receiveTask", "businessRuleTask"];

    private static readonly string[] OtherNodes =
        ["startEvent", "endEvent", "intermediateThrowEvent", "exclusiveGateway", "parallelGateway"];

    private static readonly string[] Annotations =
    [
        "documentation", "extensionElements", "laneSet", "textAnnotation", "association", "group", "dataObject", "dataObjectReference",
        "dataStoreReference", "ioSpecification", "property", "auditing", "monitoring",
    ];

    private readonly OrderedDictionary<string, Node> _nodes = [];
    private readonly Dictionary<XElement, string> _places = [];
    private readonly HashSet<string> _names = [Start, End];
    private string[] _end = [End];

    /// <summary>Reads the root element.</summary>
    /// <exception cref="FormatException">The process is invalid or unsupported.</exception>
    public static PetriNet Read(XElement root) => root.Children("process").Where(one => ContentOf(one).Any()).ToList() switch
    {
        [] => throw root.Error("has no process with tasks"),
        [var process] => new BpmnReader().NetOf(process),
        [_, var second, ..] => throw second.Error("is a second process; save each pool in its own file"),
    };

    private static IEnumerable<XElement> ContentOf(XElement process) =>
        process.Elements().Where(one => !Annotations.Contains(one.Name.LocalName));

    private static HashSet<Node> Reachable(IEnumerable<Node> from, Node? without = null)
    {
        var (seen, open) = (new HashSet<Node>(), new Stack<Node>(from));
        while (open.TryPop(out var node))
        {
            if (node == without || !seen.Add(node)) continue;
            foreach (var (_, target) in node.Outgoing) open.Push(target);
        }

        return seen;
    }

    private PetriNet NetOf(XElement process)
    {
        foreach (var element in ContentOf(process).Where(one => one.Name.LocalName != "sequenceFlow")) AddNode(element);
        foreach (var (index, flow) in process.Children("sequenceFlow").Index())
        {
            if (index == FlowsMax) throw flow.Error($"exceeds the limit of {FlowsMax} flows");
            var target = Find(flow, "targetRef");
            Find(flow, "sourceRef").Outgoing.Add((flow, target));
            target.Incoming.Add(flow);
        }

        var reachable = Reachable(_nodes.Values.Where(node => node.Kind == "startEvent"));
        if (reachable.Count == 0) throw process.Error("has no start event");
        if (HasConcurrentEnds()) _end = []; // Each end then removes its token, and the case ends with the last one.
        foreach (var node in _nodes.Values) Check(node, reachable);
        return NetReduction.Apply(new([Start], _end, [.. _nodes.Values.SelectMany(TransitionsOf)]));
    }

    private void AddNode(XElement element)
    {
        var node = new Node(element);
        if (!node.IsTask && !OtherNodes.Contains(node.Kind))
            throw element.Error("is not supported; use tasks, start and end events, and exclusive and parallel gateways");
        var marker = node.Kind == "intermediateThrowEvent" ? "EventDefinition" : "LoopCharacteristics";
        if (element.Elements().FirstOrDefault(one => one.Name.LocalName.EndsWith(marker, StringComparison.Ordinal)) is { } unsupported)
            throw element.Error($"has {unsupported.Name.LocalName}, which is not supported");
        if (element.Get("startQuantity") is not ("" or "1") || element.Get("completionQuantity") is not ("" or "1"))
            throw element.Error("has a quantity other than 1, which is not supported");
        if (node.IsTask && node.Name.Length == 0) throw element.Error("has no name");
        if (!_nodes.TryAdd(element.Get("id"), node)) throw element.Error("has a duplicate ID");
        if (_nodes.Count > NodesMax) throw element.Error($"exceeds the limit of {NodesMax} tasks, events and gateways");
    }

    private Node Find(XElement flow, string attribute) =>
        _nodes.GetValueOrDefault(flow.Get(attribute)) ?? throw flow.Error($"has the unknown {attribute} '{flow.Get(attribute)}'");

    private void Check(Node node, HashSet<Node> reachable)
    {
        if (!reachable.Contains(node)) throw node.Element.Error("cannot be reached from a start event");
        if (_end is [] && node.Element.Elements().Any(one => one.Name.LocalName is "terminateEventDefinition" or "errorEventDefinition"))
            throw node.Element.Error("can cancel parallel branches, which is not supported");
        if (!node.IsFork || node.IsParallel) return;
        foreach (var (flow, _) in node.Outgoing)
        {
            if (flow.Children("conditionExpression").Any() || flow.Get("id") == node.Element.Attribute("default")?.Value)
                throw flow.Error("is a conditional flow without a gateway, which is not supported; add an exclusive gateway");
        }
    }

    /// <summary>Returns whether some fork has no join that all its branches must pass.</summary>
    private bool HasConcurrentEnds()
    {
        var joins = _nodes.Values.Where(node => node.IsParallel && node.Incoming.Count > 1).ToList();
        return _nodes.Values.Any(fork => fork.IsFork && joins.TrueForAll(join =>
            Reachable(fork.Outgoing.Select(one => one.Target), join).Any(node => node.Outgoing is [])));
    }

    private IEnumerable<NetTransition> TransitionsOf(Node node)
    {
        string[] from = node.IsParallel ? [.. node.Incoming.Select(flow => PlaceOf(flow, node))] : [PlaceOf(node.Element, node)];
        var to = node.Outgoing is [] ? _end : [.. node.Outgoing.Select(one => PlaceOf(one.Flow, one.Target))];
        return node.Outgoing.Count > 1 && !node.IsFork
            ? to.Select(place => new NetTransition("", from, [place]))
            : [new(node.IsTask ? node.Name : "", from, to)];
    }

    private string PlaceOf(XElement flow, Node target)
    {
        if (target.Kind == "startEvent") return Start;
        var owner = target.IsParallel ? flow : target.Element;
        if (_places.TryGetValue(owner, out var known)) return known;
        var stem = target.IsTask ? $"before {target.Name}"
            : target.IsParallel && Find(flow, "sourceRef") is { IsTask: true } source ? $"after {source.Name}"
            : target.Name is { Length: > 0 and <= 40 } ? target.Name
            : "gateway";
        var name = stem;
        for (var number = 2; !_names.Add(name); number++) name = $"{stem} {number}";
        return _places[owner] = name;
    }

    private sealed class Node(XElement element)
    {
        public XElement Element => element;

        public string Kind => element.Name.LocalName;

        public string Name => ProcessFile.Normalize(element.Get("name"));

        public List<XElement> Incoming { get; } = [];

        public List<(XElement Flow, Node Target)> Outgoing { get; } = [];

        public bool IsTask => Tasks.Contains(Kind);

        public bool IsParallel => Kind == "parallelGateway";

        public bool IsFork => Outgoing.Count > 1 && Kind != "exclusiveGateway";
    }
}
