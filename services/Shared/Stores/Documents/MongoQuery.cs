using System.Text.Json;
using System.Text.RegularExpressions;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Stores.Documents;

/// <summary>Translates queries and indexes for MongoDB.</summary>
internal static class MongoQuery
{
    /// <summary>The field of a document that has an array for each list index.</summary>
    public const string Lists = "_lists";

    public static string ToListField(string index) => $"{Lists}.{index}";

    public static FilterDefinition<BsonDocument> ToFilter<T>(DocumentQuery<T> query)
        where T : class, IDocument =>
        query.Conditions.Aggregate(FilterDefinition<BsonDocument>.Empty, (all, one) => all & ToFilter(one));

    public static BsonDocument ToOrder<T>(DocumentQuery<T> query)
        where T : class, IDocument =>
        new BsonDocument(ToField(query.OrderBy.Name), query.IsDescending ? -1 : 1).Merge(new("_id", 1));

    // Later fields descend, as in the indexes that earlier releases created. The id runs against the field before it,
    // as it does in a descending list.
    public static BsonDocument ToKeys<T>(DocumentField<T>[] index)
    {
        var keys = new BsonDocument(ToField(index[0].Name), 1);
        foreach (var field in index.Skip(1).Select(field => ToField(field.Name)))
            keys[field] = field == "_id" ? -keys.Values.Last().AsInt32 : -1;
        return keys;
    }

    private static BsonDocument ToFilter<T>(DocumentCondition<T> condition)
    {
        var value = ToValue(condition.Value);
        if (condition.Comparison == Comparison.Has)
            return new(ToListField(condition.Name), value);

        BsonDocument test = condition.Comparison switch
        {
            Comparison.Equal => new("$eq", value),
            Comparison.NotEqual => new("$ne", value),
            Comparison.Less => new("$lt", value),
            Comparison.AtMost => new("$lte", value),
            Comparison.Greater => new("$gt", value),
            Comparison.AtLeast => new("$gte", value),
            Comparison.Contains => new("$regex", Regex.Escape(value.AsString)),
            Comparison.BeginsWith => new("$in", new BsonArray(value.AsBsonArray.Select(ToPrefixPattern))),
            _ => new("$in", value),
        };
        return new(ToField(condition.Name), test);
    }

    // MongoDB reads an anchored literal as a range of the index.
    private static BsonValue ToPrefixPattern(BsonValue prefix) =>
        new BsonRegularExpression("^" + Regex.Escape(prefix.AsString));

    private static BsonValue ToValue(object? value) =>
        value switch
        {
            DateTimeOffset time => time.UtcDateTime,
            Enum choice => choice.ToString(),
            object[] list => new BsonArray(list.Select(ToValue)),
            _ => BsonValue.Create(value),
        };

    public static string ToField(string property) =>
        property == nameof(IDocument.Id) ? "_id" : JsonNamingPolicy.CamelCase.ConvertName(property);
}
