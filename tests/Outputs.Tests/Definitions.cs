using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Outputs.Tests;

/// <summary>Output definitions and settings from YAML.</summary>
internal static class Definitions
{
    public static YamlMap Map(string yaml) => YamlDocument.Parse("test", yaml, new())!;

    /// <summary>Returns a checked output and its errors. The cores must accept it even if it has some.</summary>
    /// <param name="to">The entries of <c>to</c>, in flow style.</param>
    /// <param name="format">The format; null for the default.</param>
    public static (TenantOutput Output, IReadOnlyList<ConfigError> Errors) Check(string to, string? format = null)
    {
        var errors = new ConfigErrors();
        var formatLine = format is null ? "" : $"    format: {format}\n";
        var text = $"outputs:\n  - name: lake\n    gateway: gateway1\n{formatLine}    to: {{{to}}}\n";
        var outputs = OutputList.Parse("outputs", text, errors);
        Assert.Empty(errors.Items);
        OutputSettings.Check(outputs!);
        return (outputs!.Outputs[0].In(DomainTenant.Default), errors.Items);
    }
}
