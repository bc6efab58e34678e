package io.synod.service.replica;

import com.fasterxml.classmate.ResolvedType;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.github.victools.jsonschema.generator.CustomDefinition;
import com.github.victools.jsonschema.generator.CustomPropertyDefinition;
import com.github.victools.jsonschema.generator.FieldScope;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaBuilder;
import com.github.victools.jsonschema.generator.SchemaGenerationContext;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import io.synod.response.JsonDoc;
import io.synod.response.OmitsNull;
import io.synod.response.ProblemType;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Derives the schemas of {@code openapi.json} from records and their {@link JsonDoc}. One thread uses it. */
final class ApiSchemas {

    /** Reads the JSON of the table, which has single quotes. */
    static final JsonMapper JSON = JsonMapper.builder().enable(JsonReadFeature.ALLOW_SINGLE_QUOTES).build();

    /** Without {@code additionalProperties}, openapi-typescript makes an object that must be empty. */
    private static final String ANY_OBJECT = "{'type':'object','additionalProperties':true}";
    /** The web server itself refuses a request with these statuses, and the status names the type of the problem. */
    private static final List<Integer> OF_THE_WEB_SERVER = List.of(417, 501, 505);

    private final SchemaBuilder builder;

    ApiSchemas() {
        SchemaGeneratorConfigBuilder config =
                new SchemaGeneratorConfigBuilder(SchemaVersion.DRAFT_2020_12, OptionPreset.PLAIN_JSON)
                        .with(Option.DEFINITIONS_FOR_ALL_OBJECTS, Option.EXTRA_OPEN_API_FORMAT_VALUES)
                        .without(Option.SCHEMA_VERSION_INDICATOR);
        config.forTypesInGeneral().withPropertySorter((_, _) -> 0)
                .withDefinitionNamingStrategy((key, _) -> nameOf(key.getType().getErasedType()))
                .withCustomDefinitionProvider((type, context) -> special(type, context))
                .withTypeAttributeOverride((schema, scope, _) -> describe(schema,
                        scope.getType().getErasedType().getAnnotation(JsonDoc.class)));
        config.forFields().withNullableCheck(field -> !field.isFakeContainerItemScope() && mayBeNull(field))
                .withRequiredCheck(field -> !mayBeAbsent(field))
                .withPropertyNameOverrideResolver(ApiSchemas::renamed)
                .withCustomDefinitionProvider((field, _) -> opaque(field))
                .withInstanceAttributeOverride((schema, field, _) -> describe(schema, field));
        builder = new SchemaGenerator(config.build()).buildMultipleSchemaDefinitions();
    }

    /** Returns the schema of a type, which is filled in by {@link #definitions}. */
    ObjectNode of(Class<?> type) {
        return type == Object.class ? object(ANY_OBJECT) : builder.createSchemaReference(type);
    }

    /** Returns the named schemas that the others refer to. */
    ObjectNode definitions() {
        return builder.collectDefinitions("components/schemas");
    }

    private static String nameOf(Class<?> type) {
        JsonDoc doc = type.getAnnotation(JsonDoc.class);
        return doc == null || doc.name().isEmpty() ? type.getSimpleName() : doc.name();
    }

    /** Enums and maps stand where they are used, since their Java names mean nothing to a client. */
    private static @Nullable CustomDefinition special(ResolvedType resolved, SchemaGenerationContext context) {
        Class<?> type = resolved.getErasedType();
        JsonDoc doc = type.getAnnotation(JsonDoc.class);
        ObjectNode schema = JSON.createObjectNode();
        if (type == ProblemType.class) {
            return new CustomDefinition(problemTypes());
        }
        if (type.isEnum()) {
            schema.put("type", "string").putPOJO("enum", type.getEnumConstants());
            return new CustomDefinition(JSON.valueToTree(schema), true);
        }
        if (type == Map.class) {
            ResolvedType values = resolved.getTypeParameters().getLast();
            ObjectNode map = object(ANY_OBJECT);
            return new CustomDefinition(values.getErasedType() == Object.class ? map
                    : map.set("additionalProperties", context.createDefinition(values)), true);
        }
        if (doc == null || doc.oneOf().length == 0) {
            return null;
        }
        for (Class<?> one : doc.oneOf()) {
            schema.withArrayProperty("oneOf")
                    .add(context.createDefinitionReference(context.getTypeContext().resolve(one)));
        }
        return new CustomDefinition(schema);
    }

    /** Generators take the names of the constants from {@code x-enum-varnames}. */
    private static ObjectNode problemTypes() {
        ObjectNode schema = JSON.createObjectNode().put("type", "string").put("description",
                "What kind of problem it is. Later versions may add types");
        ArrayNode uris = schema.putArray("enum");
        ArrayNode names = schema.putArray("x-enum-varnames");
        for (ProblemType type : ProblemType.values()) {
            uris.add(type.uri().toString());
            names.add(type.name());
        }
        for (int status : OF_THE_WEB_SERVER) {
            uris.add(ProblemType.PREFIX + "http-" + status);
            names.add("HTTP_" + status);
        }
        return schema;
    }

    private static @Nullable CustomPropertyDefinition opaque(FieldScope field) {
        JsonDoc doc = field.getAnnotation(JsonDoc.class);
        if (doc == null || !doc.opaque()) {
            return null;
        }
        return new CustomPropertyDefinition(
                object(field.isContainerType() ? "{'type':'array','items':" + ANY_OBJECT + "}" : ANY_OBJECT));
    }

    /** The library asks once for a list and once for the list's items, which take the keyword {@code items}. */
    private static void describe(ObjectNode schema, FieldScope field) {
        ObjectNode described = JSON.createObjectNode();
        describe(described, field.getAnnotation(JsonDoc.class));
        schema.setAll(field.isFakeContainerItemScope() ? described.withObjectProperty("items") : described);
    }

    private static void describe(ObjectNode schema, @Nullable JsonDoc doc) {
        if (doc != null) {
            if (!doc.value().isEmpty()) {
                schema.put("description", doc.value());
            }
            schema.setAll(object("{" + doc.keywords() + "}"));
        }
    }

    static ObjectNode object(String json) {
        return JSON.readTree(json).asObject();
    }

    private static @Nullable String renamed(FieldScope field) {
        JsonProperty property = field.getAnnotation(JsonProperty.class);
        return property == null ? null : property.value();
    }

    private static boolean mayBeNull(FieldScope field) {
        return isNullable(field) && (isOptional(field) || !omitsNull(field));
    }

    private static boolean mayBeAbsent(FieldScope field) {
        return isNullable(field) && (isOptional(field) || omitsNull(field));
    }

    private static boolean isNullable(FieldScope field) {
        return field.getRawMember().getAnnotatedType().isAnnotationPresent(Nullable.class);
    }

    private static boolean isOptional(FieldScope field) {
        JsonDoc doc = field.getAnnotation(JsonDoc.class);
        return doc != null && doc.optional();
    }

    private static boolean omitsNull(FieldScope field) {
        return field.getAnnotation(OmitsNull.class) != null
                || field.getRawMember().getDeclaringClass().isAnnotationPresent(OmitsNull.class);
    }
}
