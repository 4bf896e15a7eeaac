using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Replicated.Decisions;
using Massif.Telemetry;

namespace Massif.Replicated.Modules;

/// <summary>What one feature adds to the replicated state.</summary>
/// <param name="Feature">Without it in the domain, the applications stay empty and out of the checkpoint; null for every level.</param>
/// <param name="Applications">Its sections of the checkpoint.</param>
/// <param name="Handlers">Its kinds of decision.</param>
/// <param name="Memory">The most memory that others can make it use, with all copies. Empty only without applications.</param>
internal sealed record StateModule(Feature? Feature, IOrderedApplication[] Applications, DecisionHandler[] Handlers, MemoryItem[] Memory);
