namespace Massif.Mis.Core.Api;

/// <summary>The replica cannot answer yet, because it lacks the state with which the epoch began.</summary>
internal sealed class StateMissingException() : Exception("this replica does not have the state of the domain yet");
