namespace Massif.Mcp;

/// <summary>What standard input and the console do differently: who calls, how calls wait, and who records them.</summary>
internal interface IToolHost
{
    /// <summary>Gets the names of the domains that it serves.</summary>
    IReadOnlyList<string> Domains { get; }

    /// <summary>Runs a tool in the domains of a call, once there is room for it.</summary>
    /// <exception cref="Admin.OperationException">The call was refused, or has failed.</exception>
    Task<ToolAnswer> RunAsync(ToolCall call, Func<CallerSet, Task<ToolAnswer>> run, CancellationToken cancel);
}
