package io.grapevine.config;

import io.grapevine.access.AccessSettings;
import io.grapevine.access.ClaimRule;
import io.grapevine.access.IssuerSettings;
import io.grapevine.access.LimitSettings;
import io.grapevine.access.Right;
import io.grapevine.access.SecretHash;
import io.grapevine.access.TokenSettings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the {@code access} and {@code limits} sections of a config. */
final class AccessReader {

    private static final NumberRange RATE = new NumberRange(0, 1_000_000);
    private static final int MAX_CHARACTERS = 1_024;
    private static final String TEXT_ALLOWED = "a text of 1 to 1,024 characters";
    private static final String FILE_ALLOWED = "the path of a file";

    private AccessReader() {}

    /** Null if the config does not contain the section: everybody may do everything then. */
    static @Nullable AccessSettings read(ConfigSection section) {
        List<Right> anonymous = section.rights("anonymous");
        List<TokenSettings> tokens = new ArrayList<>();
        Set<String> names = new HashSet<>();
        Set<SecretHash> secrets = new HashSet<>();
        for (ConfigSection each : section.sections("tokens")) {
            TokenSettings token = token(each, names, secrets);
            if (token != null) {
                tokens.add(token);
            }
        }
        List<IssuerSettings> issuers = new ArrayList<>();
        for (ConfigSection each : section.sections("issuers")) {
            issuers.add(issuer(each));
        }
        return section.isWritten() ? new AccessSettings(anonymous, tokens, issuers) : null;
    }

    static LimitSettings limits(ConfigSection section) {
        return new LimitSettings(section.number("addressRate", 0, RATE), section.number("tokenRate", 0, RATE));
    }

    /** Null if an error was added. */
    private static @Nullable TokenSettings token(ConfigSection section, Set<String> names, Set<SecretHash> secrets) {
        String name = section.requiredText("name", NodeConfig.NAME.asMatchPredicate(), NodeConfig.NAME_ALLOWED);
        SecretHash secret = section.secretHash("secret");
        String file = section.optionalText("secretFile", DiskConfig::isPath, FILE_ALLOWED);
        List<Right> may = section.rights("may");
        if (!name.isEmpty() && !names.add(name)) {
            section.refuse("a second token with the name " + name, "a unique name for each token");
        }
        if (secret != null && !secrets.add(secret)) {
            section.refuse("the secret of another token (not shown)", "a unique secret for each token");
        }
        if (section.has("secret") == (file != null)) {
            section.refuse(file == null ? "neither secret nor secretFile" : "both secret and secretFile", "one of the two");
            return null;
        }
        return secret == null && (file == null || file.isEmpty()) ? null : new TokenSettings(name, secret, file, may);
    }

    private static IssuerSettings issuer(ConfigSection section) {
        String issuer = section.requiredText("issuer", AccessReader::isText, TEXT_ALLOWED);
        String audience = section.requiredText("audience", AccessReader::isText, TEXT_ALLOWED);
        String keys = section.requiredText("keys", IssuerSettings::isLocation, IssuerSettings.KEYS_ALLOWED);
        List<ClaimRule> rules = rules(section);
        String authorities = section.optionalText("keysCa", DiskConfig::isPath, TlsConfig.FILE_ALLOWED);
        String tokenFile = section.optionalText("keysTokenFile", DiskConfig::isPath, FILE_ALLOWED);
        if (!keys.isEmpty() && !keys.contains("://") && (authorities != null || tokenFile != null)) {
            section.refuse("keys in a file beside " + (authorities != null ? "keysCa" : "keysTokenFile"), "an https URL for keys, or none of the two");
        }
        return new IssuerSettings(issuer, audience, keys, rules, authorities, tokenFile);
    }

    private static List<ClaimRule> rules(ConfigSection issuer) {
        List<ClaimRule> rules = new ArrayList<>();
        for (ConfigSection each : issuer.sections("rules")) {
            String subject = each.optionalText("subject", AccessReader::isText, TEXT_ALLOWED);
            String claim = each.optionalText("claim", AccessReader::isText, TEXT_ALLOWED);
            String value = each.optionalScalar("value", AccessReader::isText, TEXT_ALLOWED + ", a number, true or false");
            List<Right> may = each.rights("may");
            if (subject != null && claim == null && value == null) {
                rules.add(new ClaimRule("sub", subject, may));
            } else if (subject == null && claim != null && value != null) {
                rules.add(new ClaimRule(claim, value, may));
            } else {
                each.refuse("another choice of fields", "either subject, or claim and value");
            }
        }
        return rules;
    }

    private static boolean isText(String text) {
        return !text.isEmpty() && text.length() <= MAX_CHARACTERS;
    }
}
