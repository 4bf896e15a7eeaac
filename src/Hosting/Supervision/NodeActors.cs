using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Massif.Hosting;

/// <summary>The actor system of a node's Generic Host.</summary>
internal static class NodeActors
{
    public static void AddTo(IServiceCollection services, ILogger logger) =>
        services.AddAkka("massif", akka => akka
            .AddHocon(ActorSettings.Config, HoconAddMode.Prepend)
            .ConfigureLoggers(loggers =>
            {
                loggers.ClearLoggers();
                loggers.AddLoggerFactory(new OneLogger(logger));
            }));

    public static NodeSupervisor CreateTree(IServiceProvider services, string name, ILogger logger) =>
        new(services.GetRequiredService<ActorSystem>(), name, logger);

    /// <summary>Writes messages of the actor system to the log of the node, under the name of the node.</summary>
    private sealed class OneLogger(ILogger logger) : ILoggerFactory
    {
        public ILogger CreateLogger(string categoryName) => logger;

        public void AddProvider(ILoggerProvider provider)
        {
        }

        public void Dispose()
        {
        }
    }
}
