using Massif.RuleLanguages.Ossim.Model;

namespace Massif.RuleLanguages.Ossim.Writing;

/// <summary>A variable in the events of a level.</summary>
/// <param name="Level">The level, from 1.</param>
/// <param name="Name">Its name, such as <c>SRC_IP</c>.</param>
internal readonly record struct Variable(int Level, string Name);

/// <summary>Finds out which variables on a way through a directive have the same value.</summary>
/// <param name="path">The rules from the root, one of each level.</param>
internal sealed class Variables(IReadOnlyList<DirectiveRule> path)
{
    /// <summary>Gets the variables to which others refer, each with all that have its value.</summary>
    public IEnumerable<IGrouping<Variable, Variable>> Shared => path
        .SelectMany(rule => rule.Tests.Keys.Select(name => new Variable(rule.Level, name)))
        .Where(variable => Origin(variable) != variable)
        .GroupBy(Origin)
        .SelectMany(same => same.Append(same.Key).Select(variable => (same.Key, variable)))
        .GroupBy(one => one.Key, one => one.variable)
        .OrderBy(same => same.Key.Name.EndsWith("_IP", StringComparison.Ordinal) ? 0 : 1)
        .ThenByDescending(same => same.Key.Name, StringComparer.Ordinal)
        .ThenBy(same => same.Key.Level);

    /// <summary>Returns the first variable that has the same value.</summary>
    /// <exception cref="DirectiveException">It is compared in a way that is not possible.</exception>
    public Variable Origin(Variable variable)
    {
        while (true)
        {
            var values = path[variable.Level - 1].Tests.GetValueOrDefault(variable.Name) ?? [];
            if (values.FirstOrDefault(value => value.Level > 0) is not { Level: > 0 } one) return variable;
            if (one.IsNot) throw new DirectiveException($"a negated reference to {one.Level}:{one.Text} is not supported");
            if (values.Count > 1) throw new DirectiveException($"a reference to {one.Level}:{one.Text} in a list is not supported");
            variable = new(one.Level, one.Text);
        }
    }

    /// <summary>Returns the values that a variable can have.</summary>
    public IReadOnlyList<DirectiveValue> ValuesOf(Variable variable)
    {
        var origin = Origin(variable);
        return path[origin.Level - 1].Tests.GetValueOrDefault(origin.Name) ?? [];
    }
}
