using Massif.Domain;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core.Keeping;

/// <summary>Puts the name of a tenant before each message.</summary>
internal sealed class TenantLogger(ILogger inner, string tenant) : ILogger
{
    /// <summary>Returns the log for the archive of a tenant. Messages about the default one have no name.</summary>
    public static ILogger For(ILogger logger, DomainTenant tenant) => tenant.IsDefault ? logger : new TenantLogger(logger, tenant.Name);

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => inner.BeginScope(state);

    public bool IsEnabled(LogLevel logLevel) => inner.IsEnabled(logLevel);

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
        inner.Log(logLevel, eventId, state, exception, (values, failure) => $"tenant {tenant}: {formatter(values, failure)}");
}
