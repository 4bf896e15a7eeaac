using System.CommandLine;
using Massif.Admin;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Storage;

namespace Massif.Cli;

/// <summary>The <c>node.yaml</c> of an edge on this machine, to which a source is added.</summary>
internal static class EdgeFile
{
    public const string ByHand = "Nothing was changed. To edit node.yaml yourself, see docs/collect/inputs/README.md.";

    public static Option<string> IdOption() =>
        new("--edge") { Description = "The edge. Default: the only one in DIR/nodes.", HelpName = "ID" };

    /// <summary>Returns the edge with this ID, or the only one. Its settings are valid.</summary>
    public static NodeDirectory Find(ParseResult parse, string? id)
    {
        var home = DomainLocation.RootOf(DomainLocation.Of(parse));
        var edges = LocalNodes.In(home).Where(node => node.Options is not { Edge: null } && node.Id == (id ?? node.Id)).ToList();
        if (edges.Count > 1) throw Failure.Invalid($"Choose one with --edge: {string.Join(", ", edges.Select(node => node.Id))}");
        if (edges is not [var edge]) throw Failure.Invalid($"{home}/nodes has no {id ?? "edge"}. Run this on the machine of the edge.");
        return edge.Options is null ? throw Failure.Of(NodeOptions.Load(edge.File, EdgeOptions.Read).Errors) : edge;
    }

    /// <summary>Returns the settings that a new text of the file would have, or fails with its errors.</summary>
    public static NodeOptions Check(string file, string text, FailureKind kind)
    {
        var draft = $"{file}.draft";
        AtomicFile.Write(draft, text, isPrivate: true);
        var (options, errors) = NodeOptions.Load(draft, EdgeOptions.Read);
        File.Delete(draft);
        return errors.Count > 0 ? throw Failure.Of(errors, kind).With(ByHand) : options!;
    }

    /// <summary>Overwrites the file, so that it keeps its owner and mode. If that fails, a draft with the text remains.</summary>
    public static void Save(string file, string text)
    {
        var draft = $"{file}.draft";
        AtomicFile.Write(draft, text, isPrivate: true);
        File.WriteAllText(file, text);
        File.Delete(draft);
    }

    public static string NextSteps(NodeDirectory edge) =>
        $"It applies from the next start of {edge.Id}: restart massif up, or its service. Then see: massif sources";
}
