using System.Reflection;
using Massif.Configuration;

namespace Massif.Contracts;

/// <summary>How a kind of decision is shown. It is found as a public static property of any type in this project.</summary>
/// <param name="Kind">The wire name of the kind.</param>
/// <param name="Preview">Returns the lines that tell an approver what a text will do; null if it has errors.</param>
/// <param name="Render">Returns the line for a change in the history; null if the code belongs to another kind.</param>
public sealed record DecisionWording(string Kind, Func<string, ConfigErrors, IEnumerable<string>?> Preview, Func<Change, string?> Render)
{
    // An agent shows only commands, which are not declared in this way, and its program cannot list its types.
    private static readonly Lazy<DecisionWording[]> Declared = new(() => AgentProgram.IsRunning ? [] : FindDeclared());

    /// <summary>Returns the wording of a kind; null if it declares none.</summary>
    public static DecisionWording? Find(string kind) => Declared.Value.SingleOrDefault(wording => wording.Kind == kind);

    internal static string? Of(Change change) => Declared.Value.Select(one => one.Render(change)).FirstOrDefault(line => line is not null);

    private static DecisionWording[] FindDeclared() =>
    [
        .. typeof(DecisionWording).Assembly.GetTypes().SelectMany(type => type.GetProperties(BindingFlags.Public | BindingFlags.Static))
            .Where(property => property.PropertyType == typeof(DecisionWording))
            .Select(property => (DecisionWording)property.GetValue(null)!),
    ];
}
