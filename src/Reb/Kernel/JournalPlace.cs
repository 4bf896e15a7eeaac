using Massif.Storage;

namespace Massif.Reb.Kernel;

/// <summary>The location of a record in the journals of a replica. The default value precedes all records.</summary>
/// <param name="Epoch">The epoch of the journal.</param>
/// <param name="Address">The address in that journal.</param>
public readonly record struct JournalPlace(uint Epoch, RecordAddress Address);
