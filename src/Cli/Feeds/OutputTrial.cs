using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Outputs;

namespace Massif.Cli;

/// <summary>Runs <c>massif output test</c>.</summary>
internal static class OutputTrial
{
    /// <summary>Tests a destination that belongs to no output yet.</summary>
    public static async Task<int> RunAsync(ParseResult parse, string[] to, string content, CancellationToken cancel)
    {
        var errors = new ConfigErrors();
        var text = OutputEdit.Add(OutputList.Empty, [("name", "test"), ("gateway", "test"), ("send", content)], to[0], to.Skip(1));
        var list = OutputConfig.Validate("outputs", text, errors) ?? throw Failure.Invalid(errors.Items.Select(OutputEdit.InOptions));
        return await RunAsync(parse, list.Outputs[0].In(DomainTenant.Default), cancel);
    }

    /// <summary>Tests an output.</summary>
    public static async Task<int> RunAsync(ParseResult parse, TenantOutput output, CancellationToken cancel)
    {
        try
        {
            var target = await OutputTest.RunAsync(output, TimeProvider.System, cancel);
            await parse.InvocationConfiguration.Output.WriteLineAsync($"Sent a test message to {target}");
            return ExitCodes.Ok;
        }
        catch (DestinationException failure)
        {
            await parse.InvocationConfiguration.Error.WriteLineAsync(failure.Message);
            return ExitCodes.Failed;
        }
    }
}
