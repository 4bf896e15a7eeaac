using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>The part of an edge that parses messages, in which a command can switch off a parser.</summary>
internal interface IParserHost
{
    ParserSet Parsers { get; }

    ParserFailures Failures { get; }
}
